// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.array;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.ArrayParameters;
import io.holdfast.protocol.v1.Cells;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Slice;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.TestValues;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.world.KindGenerator;
import io.holdfast.statemachine.world.ObjectModel;
import io.holdfast.statemachine.world.SeededRandom;
import io.holdfast.statemachine.world.WorldModel;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Generates arrays of about one chunk, so that many commands reach its border. */
public final class ArrayGenerator implements KindGenerator {
    private static final int CHUNK = 1_024;

    private static final List<Value> ODD_VALUES = List.of(
            TestValues.value("1.5"),
            TestValues.value("'x'"),
            TestValues.value("'xy'"),
            TestValues.value("null"),
            TestValues.value("nan"),
            TestValues.value("18446744073709551615"),
            TestValues.value("9223372036854775807"),
            TestValues.value("?"));

    @Override
    public List<Table<?>> objectTables() {
        return List.of(ArrayTables.ARRAYS, ArrayTables.ARRAY_CHUNKS);
    }

    @Override
    public Parameters parameters(SeededRandom random, WorldModel world) {
        ArrayParameters.Builder array = ArrayParameters.newBuilder();
        switch (random.below(10)) {
            case 0 -> array.setTypecode("b").setInitial(ArrayDsl.cells("[1,2,127]"));
            case 1 -> array.setTypecode("b").setLength(3).setInitial(ArrayDsl.cells("[1,128,3]"));
            case 2 -> array.setTypecode("d").setLength(3);
            case 3 -> array.setTypecode("u").setLength(random.oneIn(4) ? 4 : 3).setInitial(ArrayDsl.cells("'abc'"));
            case 4 -> array.setTypecode("Q").setLength(CHUNK + 6);
            case 5 -> array.setTypecode("Q").setInitial(ArrayDsl.cells("[18446744073709551615,9223372036854775808,1]"));
            case 6 -> array.setTypecode("q");
            default -> array.setTypecode("q").setLength(2 * CHUNK + 6);
        }
        return Parameters.newBuilder().setArray(array).build();
    }

    @Override
    public @Nullable RefusalCode refusal(Parameters parameters, WorldModel world) {
        ArrayParameters array = parameters.getArray();
        if (!array.hasInitial()) {
            return null;
        }
        int given = ArrayDsl.values(array.getInitial()).size();
        return array.getLength() != 0 && array.getLength() != given
                ? RefusalCode.INVALID_ARGUMENT
                : ArrayModel.refusal(array.getTypecode(), array.getInitial());
    }

    @Override
    public Parameters persistentParameters(Parameters parameters) {
        Parameters.Builder persistent = parameters.toBuilder();
        ArrayParameters array = parameters.getArray();
        int given = ArrayDsl.values(array.getInitial()).size();
        persistent
                .getArrayBuilder()
                .setLength(Math.max(array.getLength(), given))
                .clearInitial();
        return persistent.build();
    }

    @Override
    public ObjectModel create(long id, Parameters parameters) {
        return new ArrayModel(id, parameters);
    }

    /** Returns an index near the ends, or near the border of two chunks. */
    static long index(SeededRandom random) {
        return switch (random.below(8)) {
            case 0, 1 -> CHUNK + random.between(-3, 3);
            case 2 -> 2 * CHUNK + random.between(-3, 3);
            case 3 -> -random.between(1, 6);
            case 4 -> random.oneIn(4) ? random.between(-5_000, 5_000) : 0;
            default -> random.between(0, 3);
        };
    }

    static Slice slice(SeededRandom random) {
        Slice.Builder slice = Slice.newBuilder();
        long start = index(random);
        if (!random.oneIn(8)) {
            slice.setStart(start);
        }
        if (!random.oneIn(8)) {
            slice.setStop(random.oneIn(4) ? index(random) : start + random.between(-5, 5));
        }
        if (random.oneIn(2)) {
            slice.setStep(random.pick(List.of(1L, -1L, 2L, -3L, 1_000L)));
        }
        return slice.build();
    }

    private static Value value(SeededRandom random) {
        return random.oneIn(6) ? random.pick(ODD_VALUES) : TestValues.integer(random.between(-60, 60));
    }

    @Override
    public Command.Builder command(SeededRandom random, long object, long session, WorldModel world) {
        ObjectId array = new ObjectId(object);
        long index = index(random);
        return switch (random.below(12)) {
            case 0 -> ArrayDsl.set(array, index, value(random));
            case 1 -> ArrayDsl.getAndSet(array, index, value(random));
            case 2 -> ArrayDsl.compareAndSet(array, index, TestValues.integer(random.between(-2, 2)), value(random));
            case 3, 4 -> ArrayDsl.getAndAdd(array, index, value(random));
            case 5, 6 -> ArrayDsl.addAndGet(array, index, TestValues.integer(random.between(1, 3)));
            default -> range(random, array, world);
        };
    }

    private static Command.Builder range(SeededRandom random, ObjectId array, WorldModel world) {
        Slice slice = random.oneIn(40) ? ArrayDsl.slice("::0") : slice(random);
        int selected = world.object(array.value()) instanceof ArrayModel model && slice.getStep() != 0
                ? ArrayModel.indexes(slice, model.length()).size()
                : 2;
        int given = random.oneIn(12) ? random.below(4) : selected;
        Cells cells = switch (random.below(12)) {
            case 0 -> ArrayDsl.cells(Collections.nCopies(given, TestValues.value("1.5")), false);
            case 1, 2 -> Cells.newBuilder().setText("x".repeat(given)).build();
            case 3 -> ArrayDsl.cells(Collections.nCopies(given, TestValues.value("18446744073709551615")), true);
            case 4 -> random.oneIn(3) ? Cells.getDefaultInstance() : integers(random, given, 200);
            default -> integers(random, given, 60);
        };
        return ArrayDsl.range(array, slice, cells);
    }

    private static Cells integers(SeededRandom random, int count, int greatest) {
        Cells.Builder cells = Cells.newBuilder();
        cells.getIntegersBuilder();
        for (int i = 0; i < count; i++) {
            cells.getIntegersBuilder().addValues(random.between(random.oneIn(9) ? -1 : 0, greatest));
        }
        return cells.build();
    }

    @Override
    public boolean mayExpire() {
        return true;
    }

    @Override
    public boolean isStep(Command.Builder command) {
        return command.hasArray();
    }

    @Override
    public List<String> reads() {
        return List.of("array.get", "array.length");
    }
}
