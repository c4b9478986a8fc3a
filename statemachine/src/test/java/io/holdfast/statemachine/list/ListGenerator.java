// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.list;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.ListCommand;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Slice;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.TestValues;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.world.KindGenerator;
import io.holdfast.statemachine.world.ObjectModel;
import io.holdfast.statemachine.world.SeededRandom;
import io.holdfast.statemachine.world.WorldModel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Generates lists of up to some hundreds of elements, so that their trees have several levels. */
public final class ListGenerator implements KindGenerator {
    private static final int MOST_REFERENCES = 100;
    private static final int LARGE = 500;

    private static final List<Value> PLAIN = Stream.of(
                    "0", "1", "2", "7", "-3", "1.0", "'a'", "'1'", "null", "true", "{'a':1,'b':2}", "{'b':2,'a':1}")
            .map(TestValues::value)
            .toList();

    @Override
    public int weight() {
        return 3;
    }

    @Override
    public List<Table<?>> objectTables() {
        return List.of(ListTables.LISTS);
    }

    @Override
    public Parameters parameters(SeededRandom random, WorldModel world) {
        return ListDsl.PARAMETERS;
    }

    @Override
    public ObjectModel create(long id, Parameters parameters) {
        return new ListModel(id, parameters);
    }

    static Value plain(SeededRandom random) {
        return random.pick(PLAIN);
    }

    /** Returns an index that is mostly not out of bounds. */
    static long index(SeededRandom random, int size) {
        return random.oneIn(12) ? random.between(-size - 3, size + 3) : random.between(-size, Math.max(0, size - 1));
    }

    static Slice slice(SeededRandom random, int size) {
        Slice.Builder slice = Slice.newBuilder();
        if (!random.oneIn(4)) {
            slice.setStart(index(random, size));
        }
        if (!random.oneIn(4)) {
            slice.setStop(index(random, size));
        }
        if (random.oneIn(2)) {
            slice.setStep(random.between(-4, 4));
        }
        return slice.build();
    }

    /** Returns a value. Every third list has almost only integers, so that it can be sorted. */
    private static Value value(SeededRandom random, long object, WorldModel world) {
        if (object % 3 == 0 && !random.oneIn(300)) {
            return TestValues.integer(random.below(20));
        }
        return switch (random.below(40)) {
            case 0, 1 -> TestValues.reference(new ObjectId(world.liveObject(random)));
            case 2 ->
                TestValues.value("[1,2]").toBuilder()
                        .setList(TestValues.value("[1]").getList().toBuilder()
                                .addElements(TestValues.reference(new ObjectId(world.liveObject(random)))))
                        .build();
            case 3 -> random.oneIn(40) ? TestValues.value("?") : plain(random);
            default -> random.oneIn(2) ? plain(random) : TestValues.integer(random.below(30));
        };
    }

    private static List<Value> values(SeededRandom random, int count, long object, WorldModel world) {
        return IntStream.range(0, count)
                .mapToObj(i -> value(random, object, world))
                .toList();
    }

    @Override
    public Command.Builder command(SeededRandom random, long object, long session, WorldModel world) {
        PythonList list = world.object(object) instanceof ListModel model ? model.elements : new PythonList();
        ListCommand.Builder command = operation(random, object, list, world);
        if (random.oneIn(15)) {
            command.setIfVersion(random.below(2_000));
        }
        return ListDsl.of(new ObjectId(object), command);
    }

    /** Returns commands that read or change all elements, and some that add references. */
    @Override
    public List<Command.Builder> crowd(SeededRandom random, long object, int most, WorldModel world) {
        PythonList list = world.object(object) instanceof ListModel model ? model.elements : new PythonList();
        List<ListCommand.Builder> crowd = new ArrayList<>();
        if (list.all.size() < LARGE / 2) {
            crowd.add(ListDsl.extend(values(random, 90, object, world)));
        }
        for (int i = random.between(3, 12); i > 0; i--) {
            crowd.add(large(random, object, world));
        }
        return crowd.stream()
                .map(command -> ListDsl.of(new ObjectId(object), command))
                .toList();
    }

    private static ListCommand.Builder large(SeededRandom random, long object, WorldModel world) {
        return switch (random.below(8)) {
            case 0, 1 -> ListDsl.reverse();
            case 2, 3 -> ListDsl.sort(random.oneIn(2));
            case 4 -> ListDsl.remove(random.oneIn(2) ? plain(random) : TestValues.integer(random.below(30)));
            case 5 -> ListDsl.delete(ListDsl.slice("::" + random.between(3, 9)));
            case 6 -> ListDsl.put(ListDsl.slice("2:-2"), values(random, 80, object, world));
            default -> ListDsl.extend(List.of(TestValues.reference(new ObjectId(world.liveObject(random)))));
        };
    }

    private static ListCommand.Builder operation(SeededRandom random, long object, PythonList list, WorldModel world) {
        int size = list.all.size();
        int many = size < LARGE ? random.oneIn(6) ? 90 : 4 : 1;
        Value value = value(random, object, world);
        return switch (random.below(30)) {
            case 0, 1, 2, 3, 4 -> ListDsl.extend(values(random, random.below(many + 1), object, world));
            case 5, 6, 7, 8 ->
                ListDsl.insert(
                        index(random, size), values(random, random.between(1, many), object, world), random.oneIn(2));
            case 9, 10, 11 -> ListDsl.set(index(random, size), List.of(value));
            case 12 -> ListDsl.set(index(random, size), List.of(value, plain(random)));
            case 13, 14, 15, 16 -> ListDsl.pop(random.oneIn(4) ? null : index(random, size), List.of());
            case 17 -> ListDsl.pop(index(random, size), List.of(plain(random)));
            case 18 -> ListDsl.remove(value);
            case 19, 20 -> {
                Slice slice = slice(random, size);
                boolean fits = slice.getStep() != 0 && !random.oneIn(5);
                int count = fits ? list.places(slice).size() : random.below(many + 1);
                yield ListDsl.put(slice, values(random, Math.min(count, 120), object, world));
            }
            case 21, 22, 23 -> ListDsl.delete(slice(random, size));
            case 24 -> ListDsl.repeat(mayRepeat(list) ? random.between(-1, 4) : random.below(2));
            case 25 -> ListDsl.reverse();
            case 26 -> ListDsl.sort(random.oneIn(2));
            case 27 -> ListDsl.arrange(order(random, random.oneIn(5) ? size + 1 : size));
            case 28 -> ListDsl.keep(random.oneIn(8) ? List.of(1) : bits(random, size));
            default ->
                random.oneIn(6)
                        ? ListDsl.clear()
                        : random.oneIn(9) ? ListCommand.newBuilder() : ListDsl.pop(0L, List.of());
        };
    }

    /** Returns whether the list may be repeated: the references must be few enough to be released with one entry. */
    private static boolean mayRepeat(PythonList list) {
        return list.all.size() < LARGE / 2 && ListModel.references(list.all).size() < MOST_REFERENCES / 4;
    }

    private static List<Integer> order(SeededRandom random, int size) {
        List<Integer> order = new ArrayList<>(IntStream.range(0, size).boxed().toList());
        Collections.shuffle(order, new Random(random.below(1_000)));
        return order;
    }

    private static List<Integer> bits(SeededRandom random, int size) {
        return IntStream.range(0, size).mapToObj(i -> random.oneIn(8) ? 0 : 1).toList();
    }

    @Override
    public boolean mayExpire() {
        return true;
    }

    @Override
    public boolean isStep(Command.Builder command) {
        return command.hasList();
    }

    @Override
    public List<String> reads() {
        return List.of("list.get", "list.size", "list.version");
    }
}
