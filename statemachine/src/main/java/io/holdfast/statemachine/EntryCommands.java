// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine;

import static io.holdfast.statemachine.OperatorView.invalid;

import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Comparison;
import io.holdfast.protocol.v1.DictPut;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.SetCommand;
import io.holdfast.protocol.v1.SetUpdate;
import io.holdfast.protocol.v1.Transaction;
import io.holdfast.protocol.v1.TransactionCondition;
import io.holdfast.protocol.v1.TransactionStep;
import io.holdfast.protocol.v1.Value;
import io.holdfast.protocol.v1.ValueGet;
import io.holdfast.statemachine.ContainerEntries.Entry;
import io.holdfast.statemachine.core.Conditions;

/** Builds commands that change one entry of any container, unless another command has changed that entry first. */
public final class EntryCommands {
    private final long object;
    private final Kind kind;

    EntryCommands(long object, Kind kind) {
        this.object = object;
        this.kind = kind;
    }

    /** Returns whether one of these commands has made its change. */
    public static boolean hasChanged(Reply reply) {
        return reply.getTransaction().getSucceeded() || reply.getDecided();
    }

    /** Returns the command that adds a key. A set ignores the value. */
    public Command add(Value key, Value value) {
        Comparison.Builder absent = Comparison.newBuilder().setQuery(get(key));
        return switch (kind) {
            case KIND_DICT, KIND_NAMESPACE -> when(put(key, value, 0), absent);
            case KIND_SET -> when(update(SetUpdate.newBuilder().addAdd(key)), absent.setOperand(Conditions.of(false)));
            default -> throw invalid("Only a dict, a namespace and a set take new keys.");
        };
    }

    /** Returns the command that replaces a value. An entry of a dict keeps its remaining time to live. */
    public Command replace(Entry entry, Value value) {
        if (entry.facts().getSession() != 0) {
            throw invalid("The entry ends with the session " + entry.facts().getSession() + ". Change it there.");
        }
        return ifUnchanged(entry, put(entry.key(), value, entry.facts().getLeftNanos()));
    }

    /** Returns the command that removes an entry. */
    public Command remove(Entry entry) {
        Value key = entry.key();
        Command.Builder command = Command.newBuilder();
        switch (kind) {
            case KIND_DICT ->
                command.getDictBuilder().setObject(object).getRemoveBuilder().setKey(key);
            case KIND_SET -> command = update(SetUpdate.newBuilder().addRemove(key));
            case KIND_NAMESPACE ->
                command.getNamespaceBuilder()
                        .setObject(object)
                        .getDeleteBuilder()
                        .setName(name(key));
            case KIND_LIST ->
                command.getListBuilder().setObject(object).getPopBuilder().setIndex(index(key));
            case KIND_QUEUE ->
                command.getQueueBuilder()
                        .setObject(object)
                        .getRemoveItemBuilder()
                        .setId(index(key));
            default -> throw invalid("The entries of the object " + object + " cannot be removed.");
        }
        return command.hasQueue() ? command.build() : ifUnchanged(entry, command); // an item never changes
    }

    Query.Builder get(Value key) {
        Query.Builder query = Query.newBuilder();
        switch (kind) {
            case KIND_DICT ->
                query.getDictBuilder().setObject(object).getGetBuilder().setKey(key);
            case KIND_SET ->
                query.getSetBuilder().setObject(object).getContainsBuilder().setElement(key);
            case KIND_NAMESPACE ->
                query.getNamespaceBuilder().setObject(object).getGetBuilder().setName(name(key));
            case KIND_LIST ->
                query.getListBuilder().setObject(object).getGetBuilder().setIndex(index(key));
            case KIND_ARRAY ->
                query.getArrayBuilder().setObject(object).getGetBuilder().setIndex(index(key));
            case KIND_VALUE -> query.getValueBuilder().setObject(object).setGet(ValueGet.getDefaultInstance());
            default -> throw invalid("The object " + object + " has no keys.");
        }
        return query;
    }

    private Command.Builder put(Value key, Value value, long ttlNanos) {
        Command.Builder command = Command.newBuilder();
        switch (kind) {
            case KIND_DICT -> {
                DictPut.Builder put = DictPut.newBuilder().setKey(key).setValue(value);
                command.getDictBuilder().setObject(object).setPut(ttlNanos == 0 ? put : put.setTtlNanos(ttlNanos));
            }
            case KIND_NAMESPACE ->
                command.getNamespaceBuilder()
                        .setObject(object)
                        .getSetBuilder()
                        .setName(name(key))
                        .setValue(value);
            case KIND_LIST ->
                command.getListBuilder()
                        .setObject(object)
                        .getSetBuilder()
                        .setIndex(index(key))
                        .setValue(value);
            case KIND_ARRAY ->
                command.getArrayBuilder()
                        .setObject(object)
                        .getSetBuilder()
                        .setIndex(index(key))
                        .setValue(value);
            case KIND_VALUE ->
                command.getValueBuilder().setObject(object).getSetBuilder().setValue(value);
            default -> throw invalid("The entries of the object " + object + " cannot be replaced.");
        }
        return command;
    }

    private Command.Builder update(SetUpdate.Builder update) {
        return Command.newBuilder()
                .setSet(SetCommand.newBuilder().setObject(object).setUpdate(update));
    }

    private Command ifUnchanged(Entry entry, Command.Builder change) {
        Comparison.Builder same = Comparison.newBuilder().setQuery(get(entry.key()));
        if (entry.revision() != 0) { // also detects a new time to live or binding
            return when(change, same.setOfRevision(true).setOperand(Conditions.of(entry.revision())));
        }
        return when(change, same.setOperand(kind == Kind.KIND_SET ? Conditions.of(true) : entry.value()));
    }

    private static Command when(Command.Builder change, Comparison.Builder condition) {
        return Command.newBuilder()
                .setTransaction(Transaction.newBuilder()
                        .addConditions(TransactionCondition.newBuilder().setComparison(condition))
                        .addThen(TransactionStep.newBuilder().setCommand(change).setDiscardResult(true)))
                .build();
    }

    static long index(Value key) {
        if (!key.hasInteger() || key.getInteger() < 0) {
            throw invalid("The key must be a whole number, at least 0.");
        }
        return key.getInteger();
    }

    private static String name(Value key) {
        if (!key.hasText()) {
            throw invalid("The name of an attribute must be a text in double quotes.");
        }
        return key.getText();
    }
}
