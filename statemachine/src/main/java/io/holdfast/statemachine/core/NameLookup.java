// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.WireFormat;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.DropHandle;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Transaction;
import io.holdfast.protocol.v1.TransactionCondition;
import io.holdfast.protocol.v1.TransactionStep;
import io.holdfast.statemachine.access.CommandCheck;
import io.holdfast.statemachine.access.Policy;
import io.holdfast.statemachine.rows.NameRow;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Replaces the names in one command or query by the ids that they have at its position in the log. */
public final class NameLookup {
    /** First number of the operations and questions of kinds. Each has the id of its object in field 1. */
    private static final int FIRST_KIND = Command.LOCK_FIELD_NUMBER;

    private final View view;
    private final Policy policy;
    private final long user;
    private @Nullable Refusal refusal;

    public NameLookup(View view, Policy policy, long user) {
        this.view = view;
        this.policy = policy;
        this.user = user;
    }

    /** Returns why the first name without an id has none; null if all have one. */
    public @Nullable Refusal refusal() {
        return refusal;
    }

    /** Returns whether a command, or a part of it, has a name. */
    static boolean isNeededFor(Command command) {
        if (!command.hasTransaction() || !command.getName().isEmpty()) {
            return !command.getName().isEmpty();
        }
        Transaction parts = command.getTransaction();
        return parts.getConditionsList().stream()
                        .anyMatch(test ->
                                !test.getComparison().getQuery().getName().isEmpty())
                || Stream.concat(parts.getThenList().stream(), parts.getOtherwiseList().stream())
                        .anyMatch(step -> !step.getCommand().getName().isEmpty()
                                || !step.getQuery().getName().isEmpty());
    }

    Command resolve(Command command) {
        Transaction parts = command.getTransaction();
        int count = parts.getConditionsCount() + parts.getThenCount() + parts.getOtherwiseCount();
        if (count == 0 || count > 3 * Limits.TRANSACTION_STEPS) { // a longer one is refused anyway
            return resolveOne(command);
        }
        Transaction.Builder resolved = parts.toBuilder();
        for (TransactionCondition.Builder test : resolved.getConditionsBuilderList()) {
            if (test.hasComparison()) {
                test.getComparisonBuilder()
                        .setQuery(resolve(test.getComparison().getQuery()));
            }
        }
        resolved.getThenBuilderList().forEach(this::resolve);
        resolved.getOtherwiseBuilderList().forEach(this::resolve);
        return resolveOne(command.toBuilder().setTransaction(resolved).build());
    }

    private void resolve(TransactionStep.Builder step) {
        if (step.hasQuery()) {
            step.setQuery(resolve(step.getQuery()));
        } else {
            step.setCommand(resolveOne(step.getCommand()));
        }
    }

    public Query resolve(Query query) {
        if (query.getName().isEmpty()) {
            return query;
        }
        int kind = query.getQuestionCase().getNumber();
        return setObject(query.toBuilder().clearName(), kind, idOf(query.getName(), kind))
                .build();
    }

    private Command resolveOne(Command command) {
        return command.getName().isEmpty()
                ? command
                : withObject(
                        command,
                        idOf(command.getName(), command.getOperationCase().getNumber()));
    }

    /** Returns the command with this id in place of its name. */
    public static Command withObject(Command command, long object) {
        return setObject(
                        command.toBuilder().clearName().clearOpening(),
                        command.getOperationCase().getNumber(),
                        object)
                .build();
    }

    private long idOf(String name, int kind) {
        if (refusal == null) {
            refusal = CommandCheck.hiddenRefusal(policy, user, name); // a stranger must not find out which names exist
        }
        if (refusal != null) {
            return 0;
        }
        NameRow bound = view.get(Tables.NAMES, Tables.NAMES.key(name));
        if (kind >= FIRST_KIND && bound != null) {
            return bound.getObject();
        }
        refusal = Refusal.newBuilder()
                .setCode(kind < FIRST_KIND ? RefusalCode.INVALID_ARGUMENT : RefusalCode.NO_SUCH_OBJECT)
                .setDetail(
                        kind < FIRST_KIND
                                ? "Only an operation of a kind can select its object by a name."
                                : "No object has the name " + CommandCheck.quoted(name) + ". Create it first.")
                .build();
        return 0;
    }

    /** Merges the encoded id into the message of the kind, which needs neither reflection nor a case for each kind. */
    private static <B extends MessageLite.Builder> B setObject(B request, int kind, long object) {
        if (kind < FIRST_KIND) {
            return request;
        }
        ByteString id = DropHandle.newBuilder().setObject(object).build().toByteString();
        int tag = kind << 3 | WireFormat.WIRETYPE_LENGTH_DELIMITED;
        byte[] head = {(byte) (tag | 0x80), (byte) (tag >> 7), (byte) id.size()};
        try {
            request.mergeFrom(ByteString.copyFrom(head).concat(id));
            return request;
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("the id of an object cannot be parsed", e);
        }
    }
}
