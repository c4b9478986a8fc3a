// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.array;

import io.holdfast.protocol.Limits;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.ArrayCommand;
import io.holdfast.protocol.v1.ArrayCompareAndSet;
import io.holdfast.protocol.v1.ArrayInspection;
import io.holdfast.protocol.v1.ArrayParameters;
import io.holdfast.protocol.v1.ArrayQuery;
import io.holdfast.protocol.v1.ArrayReply;
import io.holdfast.protocol.v1.ArraySetRange;
import io.holdfast.protocol.v1.Cells;
import io.holdfast.protocol.v1.Inspection;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.cells.CellType;
import io.holdfast.statemachine.cells.TypedCell;
import io.holdfast.statemachine.cells.TypedCell.Change;
import io.holdfast.statemachine.core.ApplyContext;
import io.holdfast.statemachine.core.CommandOutcome;
import io.holdfast.statemachine.core.Contents;
import io.holdfast.statemachine.core.ParameterText;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.core.SweepProgress;
import io.holdfast.statemachine.core.TypedMachine;
import io.holdfast.statemachine.rows.ArrayRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.values.Selection;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Rules of Array: a fixed number of cells, whose values always fit the typecode of the array. */
public final class ArrayMachine extends TypedMachine<ArrayRow, ArrayCommand> {
    public ArrayMachine() {
        super(Kind.KIND_ARRAY, ArrayTables.ARRAYS, ArrayCommand::getObject, ArrayTables.ARRAY_CHUNKS);
    }

    @Override
    protected CommandOutcome apply(ApplyContext context, ObjectId object, ArrayRow row, ArrayCommand command) {
        CellArray array = CellArray.of(context.rows(), object, row);
        return switch (command.getOperationCase()) {
            case SET -> {
                Value value = command.getSet().getValue();
                yield change(context, array, command.getSet().getIndex(), cell -> cell.set(value));
            }
            case GET_AND_SET -> {
                Value value = command.getGetAndSet().getValue();
                yield change(context, array, command.getGetAndSet().getIndex(), cell -> cell.getAndSet(value));
            }
            case COMPARE_AND_SET -> {
                ArrayCompareAndSet swap = command.getCompareAndSet();
                yield change(
                        context,
                        array,
                        swap.getIndex(),
                        cell -> cell.compareAndSet(swap.getExpected(), swap.getUpdate()));
            }
            case GET_AND_ADD -> {
                Value delta = command.getGetAndAdd().getDelta();
                yield change(context, array, command.getGetAndAdd().getIndex(), cell -> cell.getAndAdd(delta));
            }
            case ADD_AND_GET -> {
                Value delta = command.getAddAndGet().getDelta();
                yield change(context, array, command.getAddAndGet().getIndex(), cell -> cell.addAndGet(delta));
            }
            case SET_RANGE -> setRange(context, array, command.getSetRange());
            case OPERATION_NOT_SET -> CommandOutcome.unsupported();
        };
    }

    private static CommandOutcome change(
            ApplyContext context, CellArray array, long index, Function<TypedCell, Change> operation) {
        Refusal refusal = array.refusal(index);
        if (refusal != null) {
            return new CommandOutcome.Refused(refusal);
        }
        Change change = operation.apply(new TypedCell(array.codec().typecode(), array.get(index), ArrayMachine::reply));
        if (change.update() != null) {
            long bits = array.codec().encode(change.update());
            array.chunks().write(context.rows(), array.cell(index), place -> bits);
            context.events().changed(array.object());
        }
        return change.outcome();
    }

    private static CommandOutcome reply(Value value) {
        return new CommandOutcome.Done(
                Reply.newBuilder().setArray(ArrayReply.newBuilder().setValue(value)));
    }

    private static CommandOutcome setRange(ApplyContext context, CellArray array, ArraySetRange command) {
        String problem = problem(array, command);
        if (problem != null) {
            return CommandOutcome.malformed(problem);
        }
        Selection selected = Selection.of(command.getSlice(), array.length());
        if (Math.abs(selected.step()) > 1 && selected.span() > Limits.ARRAY_SPAN) {
            return CommandOutcome.tooLarge(
                    "array-span",
                    "The range has a step and spans " + selected.span() + " cells. A command can write at most "
                            + Limits.ARRAY_SPAN + ". Write the range in parts.");
        }
        CommandOutcome refusal = array.codec().refusal(command.getCells());
        if (refusal != null) {
            return refusal;
        }
        if (selected.count() > 0) {
            array.chunks().write(context.rows(), selected, array.codec().encode(command.getCells()));
            context.events().changed(array.object());
        }
        return CommandOutcome.acknowledged();
    }

    private static @Nullable String problem(CellArray array, ArraySetRange command) {
        String problem = Selection.problem(command.getSlice());
        if (problem == null) {
            problem = CellCodec.problem(command.getCells());
        }
        if (problem != null) {
            return problem;
        }
        long selected = Selection.of(command.getSlice(), array.length()).count();
        int given = CellCodec.count(command.getCells());
        return selected == given ? null : "the slice selects " + selected + " cells, but the command has " + given;
    }

    /**
     * Returns the parameters without the initial values, which matter only when the object is created, but with the
     * length.
     */
    @Override
    public Parameters persistentParameters(Parameters parameters) {
        ArrayParameters array = parameters.getArray();
        return parameters.toBuilder()
                .setArray(array.toBuilder().clearInitial().setLength(length(array)))
                .build();
    }

    private static long length(ArrayParameters array) {
        return array.getLength() == 0 ? CellCodec.count(array.getInitial()) : array.getLength();
    }

    @Override
    public @Nullable CommandOutcome create(ApplyContext context, ObjectId object, Parameters parameters) {
        ArrayParameters array = parameters.getArray();
        CellType typecode = CellType.of(array.getTypecode());
        if (typecode == null) {
            return new CommandOutcome.Refused(CellType.unknown(array.getTypecode()));
        }
        long length = length(array);
        if (length < 0 || length > Integer.MAX_VALUE) {
            return CommandOutcome.malformed(
                    "an array must have 0 to " + Integer.MAX_VALUE + " cells, not " + Long.toUnsignedString(length));
        }
        CellCodec codec = new CellCodec(typecode);
        CommandOutcome misfit = array.hasInitial() ? misfit(codec, array.getInitial(), length) : null;
        if (misfit != null) {
            return misfit;
        }
        ArrayRow row = ArrayRow.newBuilder()
                .setTypecode(array.getTypecode())
                .setLength(length)
                .build();
        insert(context, object, row);
        if (array.hasInitial()) {
            new ArrayChunks(context.rows(), object, length)
                    .write(context.rows(), new Selection(0, 1, length), codec.encode(array.getInitial()));
        }
        return null;
    }

    /** Returns why an array of that length cannot be created with these cells; null if it can. */
    private static @Nullable CommandOutcome misfit(CellCodec codec, Cells initial, long length) {
        String problem = CellCodec.problem(initial);
        if (problem != null) {
            return CommandOutcome.malformed(problem);
        }
        int given = CellCodec.count(initial);
        if (given != length) {
            return CommandOutcome.malformed("the array has " + length + " cells, but " + given + " initial values");
        }
        return codec.refusal(initial);
    }

    @Override
    public boolean destroy(ApplyContext context, ObjectId object) {
        delete(context, object);
        context.sweeps().add(Contents.ARRAY, object.value());
        return false;
    }

    /** Removes chunks of a deleted array. */
    @Override
    public SweepProgress sweep(ApplyContext context, Contents contents, long array, @Nullable Key from, int limit) {
        return context.sweeps().remove(ArrayTables.ARRAY_CHUNKS, array, from, limit, row -> {});
    }

    @Override
    public boolean inspectsValues() {
        return true;
    }

    @Override
    public void describe(Parameters parameters, ParameterText text) {
        text.add("typecode", parameters.getArray().getTypecode());
        text.add("length", parameters.getArray().getLength());
    }

    /** Answers a query for an array. */
    public Answer.Builder answer(ReadContext context, ArrayQuery query) {
        return answer(context, query.getObject(), row -> ArrayQueryHandler.answer(context, row, query));
    }

    @Override
    protected void inspect(ReadContext context, ObjectId object, ArrayRow row, Inspection.Builder inspection) {
        CellArray array = CellArray.of(context.view(), object, row);
        Selection first = new Selection(0, 1, Math.min(array.length(), Limits.INSPECTED_CELLS));
        inspection.setArray(ArrayInspection.newBuilder()
                .setLength(array.length())
                .setFirst(array.codec().decode(array.chunks().read(first))));
    }

    @Override
    public boolean mayExpire() {
        return true;
    }
}
