// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.value;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.TestValues;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.world.KindGenerator;
import io.holdfast.statemachine.world.ObjectModel;
import io.holdfast.statemachine.world.RareOperations;
import io.holdfast.statemachine.world.SeededRandom;
import io.holdfast.statemachine.world.WorldModel;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Generates values and their commands. */
public final class ValueGenerator implements KindGenerator {
    private static final List<Value> ODD_VALUES = List.of(
            TestValues.value("1.5"),
            TestValues.value("'x'"),
            TestValues.value("'xy'"),
            TestValues.value("null"),
            TestValues.value("nan"),
            TestValues.value("true"),
            TestValues.value("18446744073709551615"),
            TestValues.value("-9223372036854775808"),
            TestValues.value("1" + "0".repeat(400)),
            TestValues.value("?"));

    @Override
    public int weight() {
        return 2;
    }

    @Override
    public List<Table<?>> objectTables() {
        return List.of(ValueMachine.VALUES);
    }

    @Override
    public Parameters parameters(SeededRandom random, WorldModel world) {
        return switch (random.below(8)) {
            case 0 -> ValueDsl.parameters("b", TestValues.integer(random.between(-130, 130)));
            case 1 -> ValueDsl.parameters("d", TestValues.integer(1));
            case 2 -> ValueDsl.parameters("u", TestValues.text("x"));
            case 3 -> ValueDsl.parameters("Q", TestValues.integer(random.between(-1, 1)));
            default -> ValueDsl.parameters("q", TestValues.integer(0));
        };
    }

    @Override
    public @Nullable RefusalCode refusal(Parameters parameters, WorldModel world) {
        CellModel cell = new CellModel(parameters.getValue().getTypecode());
        return cell.refusal(parameters.getValue().getInitial());
    }

    @Override
    public Parameters persistentParameters(Parameters parameters) {
        Parameters.Builder persistent = parameters.toBuilder();
        persistent.getValueBuilder().clearInitial();
        return persistent.build();
    }

    @Override
    public ObjectModel create(long id, Parameters parameters) {
        return new ValueModel(id, parameters);
    }

    @Override
    public Command.Builder command(SeededRandom random, long object, long session, WorldModel world) {
        ObjectId cell = new ObjectId(object);
        Value value = random.oneIn(8) ? random.pick(ODD_VALUES) : TestValues.integer(random.between(-60, 60));
        return switch (random.below(8)) {
            case 0 -> ValueDsl.set(cell, value);
            case 1 -> ValueDsl.getAndSet(cell, value);
            case 2 -> ValueDsl.compareAndSet(cell, TestValues.integer(random.between(-2, 2)), value);
            case 3, 4 -> ValueDsl.getAndAdd(cell, value);
            default -> ValueDsl.addAndGet(cell, TestValues.integer(random.between(1, 3)));
        };
    }

    @Override
    public boolean mayExpire() {
        return true;
    }

    @Override
    public boolean isStep(Command.Builder command) {
        return command.hasValue();
    }

    @Override
    public List<String> reads() {
        return List.of("value.get");
    }

    @Override
    public Object watchedAtCreation() {
        return "reported by the next event";
    }

    @Override
    public void appendRare(RareOperations rare) {
        String value = "value { object: " + rare.open("rare/value", "value { typecode: 'q' initial { integer: 0 } }");
        rare.done(value + " set { value { integer: 1 } } }");
        rare.done(value + " get_and_set { value { integer: 2 } } }");
        rare.done(value + " compare_and_set { expected { integer: 2 } update { integer: 3 } } }");
        rare.done(value + " get_and_add { delta { integer: 1 } } }");
        rare.done(value + " add_and_get { delta { integer: 1 } } }");
    }
}
