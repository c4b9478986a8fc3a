// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.list;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Inspection;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.ListCommand;
import io.holdfast.protocol.v1.ListInsert;
import io.holdfast.protocol.v1.ListInspection;
import io.holdfast.protocol.v1.ListPop;
import io.holdfast.protocol.v1.ListQuery;
import io.holdfast.protocol.v1.ListSet;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.core.ApplyContext;
import io.holdfast.statemachine.core.CommandOutcome;
import io.holdfast.statemachine.core.Contents;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.core.ReferencePage;
import io.holdfast.statemachine.core.SweepProgress;
import io.holdfast.statemachine.core.TypedMachine;
import io.holdfast.statemachine.core.Waiter;
import io.holdfast.statemachine.rows.ListRow;
import io.holdfast.statemachine.rows.WaiterRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.ParkedValues;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import io.holdfast.statemachine.values.ValueRules;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Rules of List, which behaves as Python's list. This class applies commands to one element. {@link ListSlices} and
 * {@link WholeListCommands} apply commands to many elements. {@link IncrementalCommand} applies commands that take
 * several entries.
 */
public final class ListMachine extends TypedMachine<ListRow, ListCommand> {
    public ListMachine() {
        super(Kind.KIND_LIST, ListTables.LISTS, ListCommand::getObject, ListTables.LIST_NODES);
    }

    @Override
    protected CommandOutcome apply(ApplyContext context, ObjectId object, ListRow list, ListCommand command) {
        ListCommandQueue waits = new ListCommandQueue(context, object);
        if (list.getWaiters().getLength() > 0) {
            return waits.park(list, command);
        }
        ListEditor elements = new ListEditor(context, object, list);
        CommandOutcome outcome = apply(elements, command);
        if (outcome instanceof CommandOutcome.Parked) {
            return waits.park(list, command);
        }
        context.handles().retainResults(outcome);
        elements.settle();
        return outcome;
    }

    /**
     * Applies the command in this entry. Returns {@link CommandOutcome.Parked} if it takes several entries. The caller
     * settles.
     */
    static CommandOutcome apply(ListEditor elements, ListCommand command) {
        if (command.hasIfVersion() && command.getIfVersion() != elements.version()) {
            return elements.reply(false);
        }
        CommandOutcome refusal = refusal(elements.context(), command);
        return refusal != null ? refusal : dispatch(elements, command);
    }

    private static CommandOutcome dispatch(ListEditor elements, ListCommand command) {
        return switch (command.getOperationCase()) {
            case SET -> set(elements, command.getSet());
            case INSERT -> insert(elements, command.getInsert());
            case EXTEND -> extend(elements, command.getExtend().getValuesList());
            case POP -> pop(elements, command.getPop());
            case REMOVE ->
                WholeListCommands.remove(elements, command.getRemove().getValue());
            case SET_SLICE -> ListSlices.set(elements, command.getSetSlice());
            case DELETE_SLICE ->
                ListSlices.delete(elements, command.getDeleteSlice().getSlice());
            case REPEAT ->
                WholeListCommands.repeat(elements, command.getRepeat().getTimes());
            case REVERSE -> WholeListCommands.reverse(elements);
            case SORT -> WholeListCommands.sort(elements, command.getSort().getDescending());
            case ARRANGE ->
                WholeListCommands.arrange(elements, command.getArrange().getOrderList());
            case KEEP -> WholeListCommands.keep(elements, command.getKeep().getKept());
            case CLEAR -> clear(elements);
            case OPERATION_NOT_SET -> CommandOutcome.unsupported();
        };
    }

    private static CommandOutcome set(ListEditor elements, ListSet command) {
        long place = elements.place(command.getIndex());
        if (place < 0) {
            return outOfBounds(elements.size(), command.getIndex());
        }
        Value previous = elements.nodes().get(place);
        if (command.hasExpected() && !ValueRules.equal(previous, command.getExpected())) {
            return elements.reply(false, previous);
        }
        List<Value> value = List.of(command.getValue());
        elements.replace(place, place + 1, value, value, List.of(previous));
        return elements.reply(true, previous);
    }

    private static CommandOutcome insert(ListEditor elements, ListInsert command) {
        if (command.getValuesCount() == 0) {
            return CommandOutcome.malformed("it inserts no value");
        }
        long index = command.getIndex();
        long place = index < 0 ? index + elements.size() : index;
        if (command.getExact() && (place < 0 || place > elements.size())) {
            return outOfBounds(elements.size(), index);
        }
        elements.insert(Math.max(0, Math.min(place, elements.size())), command.getValuesList());
        return elements.reply(true);
    }

    private static CommandOutcome extend(ListEditor elements, List<Value> values) {
        if (!values.isEmpty()) {
            elements.insert(elements.size(), values);
        }
        return elements.reply(true);
    }

    private static CommandOutcome pop(ListEditor elements, ListPop command) {
        long index = command.hasIndex() ? command.getIndex() : -1;
        long place = elements.place(index);
        if (place < 0) {
            return outOfBounds(elements.size(), index);
        }
        Value previous = elements.nodes().get(place);
        if (command.hasExpected() && !ValueRules.equal(previous, command.getExpected())) {
            return elements.reply(false, previous);
        }
        elements.replace(place, place + 1, List.of(), List.of(), List.of(previous));
        return elements.reply(true, previous);
    }

    private static CommandOutcome clear(ListEditor elements) {
        elements.clear();
        return elements.reply(true);
    }

    /** Returns the refusal that does not depend on the elements of the list; null if there is none. */
    static @Nullable CommandOutcome refusal(ApplyContext context, ListCommand command) {
        for (Value value : ParkedValues.of(command)) {
            String problem = ValueRules.problem(value);
            if (problem != null) {
                return CommandOutcome.malformed(problem);
            }
        }
        String targetProblem =
                command.hasRemove() ? ValueRules.problem(command.getRemove().getValue()) : null;
        if (targetProblem != null) {
            return CommandOutcome.malformed(targetProblem);
        }
        for (Value value : ParkedValues.of(command)) {
            CommandOutcome missing = context.references().refusal(value);
            if (missing != null) {
                return missing;
            }
        }
        return null;
    }

    private static CommandOutcome outOfBounds(long size, long index) {
        return CommandOutcome.refused(RefusalCode.OUT_OF_BOUNDS, outOfBoundsDetail(size, index));
    }

    static String outOfBoundsDetail(long size, long index) {
        return size == 0
                ? "The list is empty. It has no index " + index + "."
                : "The list has " + size + " elements, but no index " + index + ".";
    }

    @Override
    public @Nullable CommandOutcome create(ApplyContext context, ObjectId object, Parameters parameters) {
        ListRow.Builder list =
                ListRow.newBuilder().setContents(context.revision()).setVersion(context.revision());
        insert(context, object, list.build());
        return null;
    }

    @Override
    public boolean destroy(ApplyContext context, ObjectId object) {
        ListRow list = require(context.rows(), object);
        context.sweeps().add(Contents.LIST, list.getContents());
        new ListCommandQueue(context, object).sweepWork(list);
        delete(context, object);
        return list.getWaiters().getLength() > 0;
    }

    /** Traces the values of parked commands, then the elements, because values move only in this direction. */
    @Override
    public ReferencePage trace(View view, ObjectId object, @Nullable Key from, int limit) {
        Key elements = ListTables.LIST_NODES.key(require(view, object).getContents());
        if (!view.isOfFirstRelease()
                && (from == null || from.compareTo(Tables.WAITERS.key().afterPrefix()) < 0)) {
            Key waiters = Tables.WAITERS.key(object.value());
            return ReferencePage.of(view, Tables.WAITERS, waiters, from, limit, ListMachine::references)
                    .orThen(elements);
        }
        return ReferencePage.of(view, ListTables.LIST_NODES, elements, from, limit, ListNodes::references);
    }

    private static List<ObjectId> references(WaiterRow waiter) {
        return ParkedValues.of(waiter).stream()
                .flatMap(value -> ValueRules.references(value).stream())
                .toList();
    }

    @Override
    public void releaseContents(ApplyContext context, ObjectId object) {
        ListRow list = require(context.rows(), object);
        ListCommandQueue waits = new ListCommandQueue(context, object);
        waits.sweepWork(list);
        ListRow idle = list.toBuilder()
                .clearWork()
                .setCondemned(list.getWaiters().getLength() > 0)
                .build();
        write(context, object, idle);
        new ListEditor(context, object, idle).clear();
        waits.serve();
    }

    @Override
    public void endWait(ApplyContext context, Waiter waiter, Waiter.End end) {
        new ListCommandQueue(context, waiter.object()).end(waiter, end);
    }

    /** Returns whether a command that was just parked is the only waiter of its list. */
    public boolean waitsAlone(View view, Command parked) {
        ListRow list = require(view, new ObjectId(parked.getList().getObject()));
        return list.getWaiters().getLength() == 1;
    }

    @Override
    public void serveWaiters(ApplyContext context, ObjectId object) {
        new ListCommandQueue(context, object).serve();
    }

    /** Removes nodes of contents that no list has any more. */
    @Override
    public SweepProgress sweep(ApplyContext context, Contents contents, long number, @Nullable Key from, int limit) {
        return ListSweep.sweep(context, number, limit);
    }

    /** Answers a query for a list. */
    public Answer.Builder answer(ReadContext context, ListQuery query) {
        return answer(context, query.getObject(), row -> ListQueryHandler.answer(context, row, query));
    }

    @Override
    protected void inspect(ReadContext context, ObjectId object, ListRow list, Inspection.Builder inspection) {
        inspection.setList(ListInspection.newBuilder().setSize(list.getSize()).setBytes(list.getBytes()));
    }

    @Override
    public boolean mayExpire() {
        return true;
    }
}
