// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.value;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Inspection;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.Value;
import io.holdfast.protocol.v1.ValueAnswer;
import io.holdfast.protocol.v1.ValueCommand;
import io.holdfast.protocol.v1.ValueInspection;
import io.holdfast.protocol.v1.ValueQuery;
import io.holdfast.protocol.v1.ValueReply;
import io.holdfast.statemachine.cells.CellType;
import io.holdfast.statemachine.cells.CellType.Fitted;
import io.holdfast.statemachine.cells.TypedCell;
import io.holdfast.statemachine.cells.TypedCell.Change;
import io.holdfast.statemachine.core.ApplyContext;
import io.holdfast.statemachine.core.CommandOutcome;
import io.holdfast.statemachine.core.Contents;
import io.holdfast.statemachine.core.ParameterText;
import io.holdfast.statemachine.core.QueryRefusals;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.core.SingleValue;
import io.holdfast.statemachine.core.SweepProgress;
import io.holdfast.statemachine.core.TypedMachine;
import io.holdfast.statemachine.rows.ValueRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.RowUsage;
import io.holdfast.statemachine.store.RowWeight;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Table.Buffering;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import org.jspecify.annotations.Nullable;

/** Rules of Value: one cell, whose value always fits its typecode. */
public final class ValueMachine extends TypedMachine<ValueRow, ValueCommand> {
    /** Values: {@code object -> ValueRow}. */
    public static final Table<ValueRow> VALUES = Table.of(22, "VALUES", ValueRow.parser(), ClusterVersions.FIRST)
            .with(RowUsage.none(), RowWeight.of(ValueRow::getValue), Buffering.CACHED);

    public ValueMachine() {
        super(Kind.KIND_VALUE, VALUES, ValueCommand::getObject);
    }

    @Override
    protected CommandOutcome apply(ApplyContext context, ObjectId object, ValueRow cell, ValueCommand command) {
        if (isAny(cell)) {
            return new AnyValue(context, object).apply(command);
        }
        Change change = change(cell, command);
        Value update = change.update();
        if (update != null) {
            write(context, object, cell.toBuilder().setValue(update).build());
            context.events().record(object, event -> event.setValue(update));
        }
        return change.outcome();
    }

    private static Change change(ValueRow row, ValueCommand command) {
        TypedCell cell = new TypedCell(CellType.valueOf(row.getTypecode()), row.getValue(), ValueMachine::reply);
        return switch (command.getOperationCase()) {
            case SET -> cell.set(command.getSet().getValue());
            case GET_AND_SET -> cell.getAndSet(command.getGetAndSet().getValue());
            case COMPARE_AND_SET ->
                cell.compareAndSet(
                        command.getCompareAndSet().getExpected(),
                        command.getCompareAndSet().getUpdate());
            case GET_AND_ADD -> cell.getAndAdd(command.getGetAndAdd().getDelta());
            case ADD_AND_GET -> cell.addAndGet(command.getAddAndGet().getDelta());
            case OPERATION_NOT_SET -> new Change(null, CommandOutcome.unsupported());
        };
    }

    private static boolean isAny(ValueRow cell) {
        return cell.getTypecode().equals(SingleValue.ANY);
    }

    private static Value held(View view, ObjectId object, ValueRow cell) {
        return isAny(cell) ? SingleValue.CONTENT.of(view, object) : cell.getValue();
    }

    static CommandOutcome reply(Value value) {
        return new CommandOutcome.Done(
                Reply.newBuilder().setValue(ValueReply.newBuilder().setValue(value)));
    }

    /** Answers a query for a value. */
    public Answer.Builder answer(ReadContext context, ValueQuery query) {
        ObjectId object = new ObjectId(query.getObject());
        return answer(context, query.getObject(), cell -> switch (query.getQuestionCase()) {
            case GET ->
                Answer.newBuilder().setValue(ValueAnswer.newBuilder().setValue(held(context.view(), object, cell)));
            case QUESTION_NOT_SET -> QueryRefusals.unsupported();
        });
    }

    /** Returns the parameters without the initial value, which matters only when the object is created. */
    @Override
    public Parameters persistentParameters(Parameters parameters) {
        return parameters.toBuilder()
                .setValue(parameters.getValue().toBuilder().clearInitial())
                .build();
    }

    @Override
    public @Nullable CommandOutcome create(ApplyContext context, ObjectId object, Parameters parameters) {
        String name = parameters.getValue().getTypecode();
        if (name.equals(SingleValue.ANY) && context.version() >= ClusterVersions.ANY_VALUES) {
            return createAny(context, object, parameters.getValue().getInitial());
        }
        CellType typecode = CellType.of(name);
        if (typecode == null) {
            return new CommandOutcome.Refused(CellType.unknown(name));
        }
        Fitted initial = typecode.fit(parameters.getValue().getInitial());
        if (initial.value() == null) {
            return initial.refusal();
        }
        ValueRow.Builder row = ValueRow.newBuilder().setTypecode(name).setValue(initial.value());
        insert(context, object, row.build());
        return null;
    }

    private @Nullable CommandOutcome createAny(ApplyContext context, ObjectId object, Value initial) {
        CommandOutcome refusal = SingleValue.CONTENT.refusal(context, initial);
        if (refusal == null) {
            insert(
                    context,
                    object,
                    ValueRow.newBuilder().setTypecode(SingleValue.ANY).build());
            SingleValue.CONTENT.store(context, object, initial);
        }
        return refusal;
    }

    @Override
    public void recordInitialState(ApplyContext context, ObjectId object) {
        Value initial = held(context.rows(), object, require(context.rows(), object));
        context.events().record(object, event -> event.setValue(initial));
    }

    @Override
    public boolean destroy(ApplyContext context, ObjectId object) {
        delete(context, object);
        return false;
    }

    @Override
    public void releaseContents(ApplyContext context, ObjectId object) {
        if (context.version() >= ClusterVersions.ANY_VALUES && isAny(require(context.rows(), object))) {
            SingleValue.CONTENT.clear(context, object);
        }
    }

    @Override
    public SweepProgress sweep(ApplyContext context, Contents contents, long number, @Nullable Key from, int limit) {
        return context.sweeps()
                .remove(
                        Tables.SINGLE_VALUES,
                        number,
                        from,
                        limit,
                        row -> context.references().releaseAll(row.getValue()));
    }

    @Override
    public boolean inspectsValues() {
        return true;
    }

    @Override
    public void describe(Parameters parameters, ParameterText text) {
        text.add("typecode", parameters.getValue().getTypecode());
    }

    @Override
    protected void inspect(ReadContext context, ObjectId object, ValueRow cell, Inspection.Builder inspection) {
        inspection.setValue(ValueInspection.newBuilder().setValue(held(context.view(), object, cell)));
    }

    @Override
    public boolean mayExpire() {
        return true;
    }
}
