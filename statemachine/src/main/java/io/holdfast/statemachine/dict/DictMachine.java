// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.dict;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.DictCommand;
import io.holdfast.protocol.v1.DictInspection;
import io.holdfast.protocol.v1.DictPut;
import io.holdfast.protocol.v1.DictPutIfAbsent;
import io.holdfast.protocol.v1.DictQuery;
import io.holdfast.protocol.v1.DictRemove;
import io.holdfast.protocol.v1.DictReplace;
import io.holdfast.protocol.v1.DictReply;
import io.holdfast.protocol.v1.DictUpdate;
import io.holdfast.protocol.v1.Inspection;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.core.ApplyContext;
import io.holdfast.statemachine.core.CommandOutcome;
import io.holdfast.statemachine.core.Contents;
import io.holdfast.statemachine.core.EntryContext;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.core.ReferencePage;
import io.holdfast.statemachine.core.SweepProgress;
import io.holdfast.statemachine.core.TypedMachine;
import io.holdfast.statemachine.core.WeightLimit;
import io.holdfast.statemachine.rows.DictEntryRow;
import io.holdfast.statemachine.rows.DictRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import io.holdfast.statemachine.values.ValueRules;
import org.jspecify.annotations.Nullable;

/**
 * Rules of Dict: a map in insertion order. An entry has a row under its key, a row under its order that names the key,
 * and, if it expires, a row under its deadline that names the key too.
 */
public final class DictMachine extends TypedMachine<DictRow, DictCommand> {
    public DictMachine() {
        super(Kind.KIND_DICT, Tables.DICTS, DictCommand::getObject);
    }

    @Override
    protected CommandOutcome apply(ApplyContext context, ObjectId object, DictRow dict, DictCommand command) {
        DictEditor entries = new DictEditor(context, object, dict);
        CommandOutcome outcome = apply(context, entries, command);
        entries.releaseReferences();
        return outcome;
    }

    private static CommandOutcome apply(ApplyContext context, DictEditor entries, DictCommand command) {
        return switch (command.getOperationCase()) {
            case PUT -> put(context, entries, command.getPut());
            case PUT_IF_ABSENT -> putIfAbsent(context, entries, command.getPutIfAbsent());
            case REMOVE -> remove(entries, command.getRemove());
            case REPLACE -> replace(context, entries, command.getReplace());
            case CLEAR -> clear(entries);
            case POP_ITEM -> popItem(entries);
            case UPDATE -> update(context, entries, command.getUpdate());
            case OPERATION_NOT_SET -> CommandOutcome.unsupported();
        };
    }

    private static CommandOutcome put(ApplyContext context, DictEditor entries, DictPut command) {
        Ttl ttl = new Ttl(command.hasTtlNanos(), command.getTtlNanos());
        CommandOutcome refusal = refusal(context, command.getKey(), command.getValue(), ttl);
        if (refusal != null) {
            return refusal;
        }
        DictEntryRow previous = entries.find(command.getKey());
        entries.put(command.getKey(), command.getValue(), ttl.nanos(), previous);
        return reply(previous, true);
    }

    private static CommandOutcome putIfAbsent(ApplyContext context, DictEditor entries, DictPutIfAbsent command) {
        Ttl ttl = new Ttl(command.hasTtlNanos(), command.getTtlNanos());
        CommandOutcome refusal = refusal(context, command.getKey(), command.getValue(), ttl);
        if (refusal != null) {
            return refusal;
        }
        DictEntryRow previous = entries.find(command.getKey());
        if (previous != null) {
            return reply(previous, false);
        }
        entries.put(command.getKey(), command.getValue(), ttl.nanos(), null);
        return reply(null, true);
    }

    private static CommandOutcome remove(DictEditor entries, DictRemove command) {
        CommandOutcome refusal = refusal(command.getKey());
        if (refusal != null) {
            return refusal;
        }
        DictEntryRow previous = entries.find(command.getKey());
        if (previous == null
                || (command.hasExpected() && !ValueRules.equal(previous.getValue(), command.getExpected()))) {
            return reply(previous, false);
        }
        entries.remove(command.getKey(), previous);
        return reply(previous, true);
    }

    private static CommandOutcome replace(ApplyContext context, DictEditor entries, DictReplace command) {
        Ttl ttl = new Ttl(command.hasTtlNanos(), command.getTtlNanos());
        CommandOutcome refusal = refusal(context, command.getKey(), command.getValue(), ttl);
        if (refusal != null) {
            return refusal;
        }
        DictEntryRow previous = entries.find(command.getKey());
        if (previous == null
                || (command.hasExpected() && !ValueRules.equal(previous.getValue(), command.getExpected()))) {
            return reply(previous, false);
        }
        entries.put(command.getKey(), command.getValue(), ttl.nanos(), previous);
        return reply(previous, true);
    }

    private static CommandOutcome clear(DictEditor entries) {
        entries.clear();
        return CommandOutcome.acknowledged();
    }

    private static CommandOutcome popItem(DictEditor entries) {
        MapEntry last = entries.pop();
        return last == null
                ? reply(null, false)
                : reply(DictReply.newBuilder()
                        .setDone(true)
                        .setKey(last.getKey())
                        .setPrevious(last.getValue()));
    }

    private static CommandOutcome update(ApplyContext context, DictEditor entries, DictUpdate command) {
        Ttl ttl = new Ttl(command.hasTtlNanos(), command.getTtlNanos());
        for (MapEntry entry : command.getEntriesList()) {
            CommandOutcome refusal = refusal(context, entry.getKey(), entry.getValue(), ttl);
            if (refusal != null) {
                return refusal;
            }
        }
        EntryContext.Savepoint before = context.savepoint();
        WeightLimit replaced = new WeightLimit(context);
        for (MapEntry entry : command.getEntriesList()) {
            DictEntryRow previous = entries.find(entry.getKey());
            CommandOutcome tooHeavy = previous == null ? null : replaced.add(previous.getValue());
            if (tooHeavy != null) { // a check in advance would search for each absent key twice
                context.rollback(before);
                entries.keepReferences();
                return tooHeavy;
            }
            entries.put(entry.getKey(), entry.getValue(), ttl.nanos(), previous);
        }
        return CommandOutcome.acknowledged();
    }

    /**
     * Time to live of an entry.
     *
     * @param nanos 0 if it is not given: then the entry does not expire
     */
    private record Ttl(boolean isGiven, long nanos) {}

    private static @Nullable CommandOutcome refusal(ApplyContext context, Value key, Value value, Ttl ttl) {
        CommandOutcome refusal = refusal(key);
        if (refusal != null) {
            return refusal;
        }
        String problem = ValueRules.problem(value);
        if (problem == null && ttl.isGiven() && ttl.nanos() == 0) {
            problem = "the time to live is 0, but must be at least 1 ns; omit it for an entry that does not expire";
        }
        return problem != null
                ? CommandOutcome.malformed(problem)
                : context.references().refusal(value);
    }

    private static @Nullable CommandOutcome refusal(Value key) {
        Refusal tooLarge = ValueRules.tooLarge(key);
        if (tooLarge != null) {
            return new CommandOutcome.Refused(tooLarge);
        }
        String problem = ValueRules.keyProblem(key);
        return problem == null ? null : CommandOutcome.malformed(problem);
    }

    private static CommandOutcome reply(@Nullable DictEntryRow previous, boolean done) {
        DictReply.Builder reply = DictReply.newBuilder().setDone(done);
        if (previous != null) {
            reply.setPrevious(previous.getValue());
        }
        return reply(reply);
    }

    private static CommandOutcome reply(DictReply.Builder reply) {
        return new CommandOutcome.Done(Reply.newBuilder().setDict(reply));
    }

    @Override
    public @Nullable CommandOutcome create(ApplyContext context, ObjectId object, Parameters parameters) {
        insert(
                context,
                object,
                DictRow.newBuilder().setContents(context.revision()).build());
        return null;
    }

    @Override
    public boolean destroy(ApplyContext context, ObjectId object) {
        entries(context, object).abandon();
        delete(context, object);
        return false;
    }

    /** Removes expired entries. */
    @Override
    public void onTimer(ApplyContext context, ObjectId object) {
        DictEditor entries = entries(context, object);
        entries.expire();
        entries.releaseReferences();
    }

    private DictEditor entries(ApplyContext context, ObjectId object) {
        return new DictEditor(context, object, require(context.rows(), object));
    }

    @Override
    public ReferencePage trace(View view, ObjectId object, @Nullable Key from, int limit) {
        Key all = Tables.DICT_ENTRIES.key(require(view, object).getContents());
        return ReferencePage.of(
                view, Tables.DICT_ENTRIES, all, from, limit, row -> ValueRules.references(row.getValue()));
    }

    @Override
    public void releaseContents(ApplyContext context, ObjectId object) {
        entries(context, object).clear();
    }

    @Override
    public SweepProgress sweep(ApplyContext context, Contents contents, long number, @Nullable Key from, int limit) {
        return DictEditor.sweep(context, number, from, limit);
    }

    /** Answers a query for a dict. */
    public Answer.Builder answer(ReadContext context, DictQuery query) {
        return answer(context, query.getObject(), row -> DictQueryHandler.answer(context, row, query));
    }

    @Override
    protected void inspect(ReadContext context, ObjectId object, DictRow dict, Inspection.Builder inspection) {
        inspection.setDict(DictInspection.newBuilder().setSize(dict.getSize()));
    }
}
