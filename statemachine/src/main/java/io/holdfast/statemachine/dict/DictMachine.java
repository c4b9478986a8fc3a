// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.dict;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.DictBinding;
import io.holdfast.protocol.v1.DictCommand;
import io.holdfast.protocol.v1.DictInspection;
import io.holdfast.protocol.v1.DictParameters;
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
import io.holdfast.statemachine.core.ParameterText;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.core.ReferencePage;
import io.holdfast.statemachine.core.SweepProgress;
import io.holdfast.statemachine.core.TypedMachine;
import io.holdfast.statemachine.core.WeightLimit;
import io.holdfast.statemachine.rows.DictEntryRow;
import io.holdfast.statemachine.rows.DictRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.View;
import io.holdfast.statemachine.values.ValueRules;
import org.jspecify.annotations.Nullable;

/**
 * Rules of Dict: a map in insertion order. An entry has a row under its key, a row under its order that names the key,
 * and, if it expires, a row under its deadline that names the key too. {@link DictBindings} has the entries that end
 * with a session, and {@link SortedKeys} the order of a sorted dict.
 */
public final class DictMachine extends TypedMachine<DictRow, DictCommand> {
    public DictMachine() {
        super(
                Kind.KIND_DICT,
                DictTables.DICTS,
                DictCommand::getObject,
                DictTables.DICT_ENTRIES,
                DictTables.DICT_ORDER,
                DictTables.DICT_EXPIRIES,
                DictBindings.DICT_BINDINGS,
                DictBindings.DICT_HOLDERS);
    }

    @Override
    protected CommandOutcome apply(ApplyContext context, ObjectId object, DictRow dict, DictCommand command) {
        DictEditor entries = new DictEditor(context, object, dict);
        CommandOutcome outcome = apply(context, entries, command);
        context.handles().retainResults(outcome);
        entries.releaseReferences();
        return outcome;
    }

    private static CommandOutcome apply(ApplyContext context, DictEditor entries, DictCommand command) {
        DictBinding binding = command.hasBinding() ? command.getBinding() : null;
        return switch (command.getOperationCase()) {
            case PUT -> put(context, entries, command.getPut(), binding);
            case PUT_IF_ABSENT -> putIfAbsent(context, entries, command.getPutIfAbsent(), binding);
            case REMOVE -> remove(context, entries, command.getRemove());
            case REPLACE -> replace(context, entries, command.getReplace(), binding);
            case CLEAR -> clear(entries);
            case POP_ITEM -> popItem(entries, command.getPopItem().getFirst());
            case UPDATE -> update(context, entries, command.getUpdate(), binding);
            case OPERATION_NOT_SET -> CommandOutcome.unsupported();
        };
    }

    private static CommandOutcome put(
            ApplyContext context, DictEditor entries, DictPut command, @Nullable DictBinding binding) {
        Lifetime lifetime = new Lifetime(command.hasTtlNanos(), command.getTtlNanos(), binding);
        CommandOutcome refusal = refusal(context, entries, command.getKey(), command.getValue(), lifetime);
        if (refusal != null) {
            return refusal;
        }
        DictEntryRow previous = entries.find(command.getKey());
        entries.put(command.getKey(), command.getValue(), lifetime.ttl(), binding, previous);
        return reply(previous, true);
    }

    private static CommandOutcome putIfAbsent(
            ApplyContext context, DictEditor entries, DictPutIfAbsent command, @Nullable DictBinding binding) {
        Lifetime lifetime = new Lifetime(command.hasTtlNanos(), command.getTtlNanos(), binding);
        CommandOutcome refusal = refusal(context, entries, command.getKey(), command.getValue(), lifetime);
        if (refusal != null) {
            return refusal;
        }
        DictEntryRow previous = entries.find(command.getKey());
        if (previous != null && binding != null && DictBindings.isKeptFor(previous, binding)) {
            entries.put(command.getKey(), command.getValue(), command.getTtlNanos(), binding, previous);
            return reply(null, true);
        }
        if (previous != null) {
            return reply(previous, false);
        }
        entries.put(command.getKey(), command.getValue(), lifetime.ttl(), binding, null);
        return reply(null, true);
    }

    private static CommandOutcome remove(ApplyContext context, DictEditor entries, DictRemove command) {
        CommandOutcome refusal = refusal(entries, command.getKey());
        if (refusal != null) {
            return refusal;
        }
        DictEntryRow previous = entries.find(command.getKey());
        if (previous != null && command.hasIfBound() && !isBound(previous, context.session(), command.getIfBound())) {
            return reply(null, false); // without the value, which the user may have no right to see
        }
        if (previous == null
                || (command.hasExpected()
                        && !ValueRules.matches(previous.getValue(), command.getExpected(), command.getExact()))) {
            return reply(previous, false);
        }
        entries.remove(command.getKey(), previous);
        return reply(previous, true);
    }

    private static boolean isBound(DictEntryRow entry, SessionId session, DictBinding binding) {
        return (entry.getSession() == session.value() && entry.getTag() == binding.getTag())
                || DictBindings.isKeptFor(entry, binding);
    }

    private static CommandOutcome replace(
            ApplyContext context, DictEditor entries, DictReplace command, @Nullable DictBinding binding) {
        Lifetime lifetime = new Lifetime(command.hasTtlNanos(), command.getTtlNanos(), binding);
        CommandOutcome refusal = refusal(context, entries, command.getKey(), command.getValue(), lifetime);
        if (refusal != null) {
            return refusal;
        }
        DictEntryRow previous = entries.find(command.getKey());
        if (previous == null
                || (command.hasExpected()
                        && !ValueRules.matches(previous.getValue(), command.getExpected(), command.getExact()))) {
            return reply(previous, false);
        }
        entries.put(command.getKey(), command.getValue(), lifetime.ttl(), binding, previous);
        return reply(previous, true);
    }

    private static CommandOutcome clear(DictEditor entries) {
        entries.clear();
        return CommandOutcome.acknowledged();
    }

    private static CommandOutcome popItem(DictEditor entries, boolean isFirst) {
        if (isFirst && !entries.row().getSorted()) {
            return new CommandOutcome.Refused(SortedKeys.notSorted());
        }
        MapEntry last = entries.pop(isFirst);
        return last == null
                ? reply(null, false)
                : reply(DictReply.newBuilder()
                        .setDone(true)
                        .setKey(last.getKey())
                        .setPrevious(last.getValue()));
    }

    private static CommandOutcome update(
            ApplyContext context, DictEditor entries, DictUpdate command, @Nullable DictBinding binding) {
        Lifetime lifetime = new Lifetime(command.hasTtlNanos(), command.getTtlNanos(), binding);
        for (MapEntry entry : command.getEntriesList()) {
            CommandOutcome refusal = refusal(context, entries, entry.getKey(), entry.getValue(), lifetime);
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
            entries.put(entry.getKey(), entry.getValue(), lifetime.ttl(), binding, previous);
        }
        return CommandOutcome.acknowledged();
    }

    /**
     * Events that end an entry.
     *
     * @param ttl time to live in nanoseconds; 0 if it is not given: then the entry does not expire
     * @param binding null if the entry outlives the session
     */
    private record Lifetime(
            boolean hasTtl, long ttl, @Nullable DictBinding binding) {}

    private static @Nullable CommandOutcome refusal(
            ApplyContext context, DictEditor entries, Value key, Value value, Lifetime lifetime) {
        CommandOutcome refusal = refusal(entries, key);
        if (refusal != null) {
            return refusal;
        }
        String problem = ValueRules.problem(value);
        if (problem == null && lifetime.hasTtl() && lifetime.ttl() == 0) {
            problem = "the time to live is 0, but must be at least 1 ns; omit it for an entry that does not expire";
        }
        refusal = problem != null
                ? CommandOutcome.malformed(problem)
                : context.references().refusal(value);
        return refusal == null && lifetime.binding() != null ? entries.bindingRefusal() : refusal;
    }

    /** Returns why the value cannot be a key; null if it can. */
    static @Nullable CommandOutcome refusal(DictEditor entries, Value key) {
        Refusal tooLarge = ValueRules.tooLarge(key);
        if (tooLarge != null) {
            return new CommandOutcome.Refused(tooLarge);
        }
        String problem = ValueRules.keyProblem(key);
        if (problem != null) {
            return CommandOutcome.malformed(problem);
        }
        Refusal wrongType = DictKeys.wrongType(entries.row(), key);
        return wrongType == null ? null : new CommandOutcome.Refused(wrongType);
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
        boolean isSorted = parameters.getDict().getSorted();
        if (isSorted && context.version() < ClusterVersions.SORTED_DICTS) {
            return CommandOutcome.unsupported();
        }
        insert(
                context,
                object,
                DictRow.newBuilder()
                        .setContents(context.revision())
                        .setSorted(isSorted)
                        .build());
        return null;
    }

    @Override
    public Parameters persistentParameters(Parameters parameters) {
        return parameters.getDict().getSorted()
                ? parameters
                : parameters.toBuilder()
                        .setDict(DictParameters.getDefaultInstance())
                        .build();
    }

    @Override
    public void describe(Parameters parameters, ParameterText text) {
        text.add("sorted", parameters.getDict().getSorted() ? "true" : "");
    }

    @Override
    public boolean destroy(ApplyContext context, ObjectId object) {
        DictEditor entries = entries(context, object);
        entries.abandon();
        if (entries.row().getHolders() > 0) {
            context.sweeps().add(Contents.DICT_HOLDERS, object.value());
        }
        delete(context, object);
        return false;
    }

    /** Removes the entries that end with the session. */
    @Override
    public boolean releaseHoldings(ApplyContext context, ObjectId object, SessionId session, boolean expired) {
        DictEditor entries = entries(context, object);
        boolean isComplete = entries.removeBound(session);
        entries.releaseReferences();
        return isComplete;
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
        Key all = DictTables.DICT_ENTRIES.key(require(view, object).getContents());
        return ReferencePage.of(
                view, DictTables.DICT_ENTRIES, all, from, limit, row -> ValueRules.references(row.getValue()));
    }

    @Override
    public void releaseContents(ApplyContext context, ObjectId object) {
        entries(context, object).clear();
    }

    @Override
    public SweepProgress sweep(ApplyContext context, Contents contents, long number, @Nullable Key from, int limit) {
        return switch (contents) {
            case DICT -> sweepEntries(context, number, from, limit);
            case DICT_BINDINGS -> context.sweeps().remove(DictBindings.DICT_BINDINGS, number, from, limit, row -> {});
            case DICT_HOLDERS -> context.sweeps().removeHolders(DictBindings.DICT_HOLDERS, number, from, limit);
            default -> throw new IllegalArgumentException("a dict has no " + contents);
        };
    }

    /**
     * Removes rows of contents that no dict has any more, table by table, because a scan finds a row faster than a read
     * does.
     */
    private static SweepProgress sweepEntries(ApplyContext context, long contents, @Nullable Key from, int limit) {
        Key order = DictTables.DICT_ORDER.key(contents);
        Key place = from == null ? order : from;
        Key expiries = DictTables.DICT_EXPIRIES.key(contents);
        if (place.startsWith(order)) {
            SweepProgress swept = context.sweeps().remove(DictTables.DICT_ORDER, contents, from, limit, row -> {});
            return swept.orThen(expiries);
        }
        Key entries = DictTables.DICT_ENTRIES.key(contents);
        if (place.startsWith(expiries)) {
            SweepProgress swept = context.sweeps().remove(DictTables.DICT_EXPIRIES, contents, from, limit, row -> {});
            return swept.orThen(entries);
        }
        return context.sweeps()
                .remove(
                        DictTables.DICT_ENTRIES,
                        contents,
                        from,
                        limit,
                        row -> context.references().releaseAll(row.getValue()));
    }

    /** Answers a query for a dict. */
    public Answer.Builder answer(ReadContext context, DictQuery query) {
        return answer(context, query.getObject(), row -> DictQueryHandler.answer(context, row, query));
    }

    @Override
    protected void inspect(ReadContext context, ObjectId object, DictRow dict, Inspection.Builder inspection) {
        DictInspection.Builder state = DictInspection.newBuilder().setSize(dict.getSize());
        inspection.setDict(dict.getBound() == 0 ? state : state.setBoundEntries(dict.getBound()));
    }

    @Override
    public boolean hasOnlyBoundEntries() {
        return true;
    }

    @Override
    public boolean mayExpire() {
        return true;
    }
}
