// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.dict;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.DictCommand;
import io.holdfast.protocol.v1.ListValue;
import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.TestValues;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.world.KindGenerator;
import io.holdfast.statemachine.world.ObjectModel;
import io.holdfast.statemachine.world.RareOperations;
import io.holdfast.statemachine.world.SeededRandom;
import io.holdfast.statemachine.world.WorldModel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Generates dicts and their commands. */
public final class DictGenerator implements KindGenerator {
    private static final List<Value> KEYS = List.of(
            TestValues.value("1"),
            TestValues.value("2"),
            TestValues.value("3"),
            TestValues.value("1.0"),
            TestValues.value("true"),
            TestValues.value("'1'"),
            TestValues.value("null"),
            TestValues.value("[1]"),
            TestValues.value("{'a':1,'b':2}"),
            TestValues.value("{'b':2,'a':1}"));

    private static final List<Value> BAD_KEYS = List.of(
            TestValues.value("nan"), TestValues.value("?"), TestValues.value("codec!x"), TestValues.value("[nan]"));

    @Override
    public int weight() {
        return 3;
    }

    @Override
    public List<Table<?>> objectTables() {
        return List.of(DictTables.DICTS, DictBindings.DICT_HOLDERS);
    }

    @Override
    public Parameters parameters(SeededRandom random, WorldModel world) {
        return random.oneIn(3) ? DictDsl.SORTED : DictDsl.PARAMETERS;
    }

    @Override
    public ObjectModel create(long id, Parameters parameters) {
        return new DictModel(id, parameters);
    }

    private static boolean isSorted(WorldModel world, ObjectId dict) {
        return world.object(dict.value()) instanceof DictModel model && model.isSorted();
    }

    static Value key(SeededRandom random, boolean isSorted) {
        if (isSorted && !random.oneIn(20)) {
            return TestValues.text(random.pick(RangeModel.TEXTS));
        }
        return random.oneIn(60) ? random.pick(BAD_KEYS) : random.pick(KEYS);
    }

    private static Value value(SeededRandom random, WorldModel world) {
        return switch (random.below(20)) {
            case 0, 1, 2 -> TestValues.reference(new ObjectId(world.liveObject(random)));
            case 3 -> {
                Value reference = TestValues.reference(new ObjectId(world.liveObject(random)));
                yield Value.newBuilder()
                        .setList(ListValue.newBuilder().addElements(reference).addElements(reference))
                        .build();
            }
            case 4 -> random.pick(KEYS);
            case 5 -> random.pick(BAD_KEYS);
            default -> TestValues.integer(random.below(3));
        };
    }

    @Override
    public Command.Builder command(SeededRandom random, long object, long session, WorldModel world) {
        ObjectId dict = new ObjectId(object);
        Command.Builder unbinding =
                random.oneIn(4) && world.object(object) instanceof DictModel model ? model.unbinding(random) : null;
        if (unbinding != null) {
            return unbinding;
        }
        Value key = key(random, isSorted(world, dict));
        Command.Builder command = operation(random, dict, key, world);
        if (random.oneIn(3) && (writes(command.getDict()) || command.getDict().hasRemove())) {
            DictDsl.bound(command, random.below(2));
        }
        return random.oneIn(3) && writes(command.getDict()) ? DictDsl.living(command, ttl(random)) : command;
    }

    @Override
    public void appendRare(RareOperations rare) {
        String dict = "dict { object: " + rare.open("rare/sorted", "dict { sorted: true }");
        for (String key : List.of("a", "b", "c")) {
            rare.done(dict + " binding { tag: 1 } put { key { text: '" + key + "' } value { integer: 1 } } }");
        }
        rare.done(dict + " remove { key { text: 'b' } if_bound { tag: 1 } } }");
        rare.done(dict + " pop_item { first: true } }");
        rare.done(dict + " update { entries { key { text: 'd' } value { integer: 1 } } ttl_nanos: 9 } }");
        rare.done(dict + " clear {} }");
    }

    private static boolean writes(DictCommand command) {
        return command.hasPut() || command.hasPutIfAbsent() || command.hasReplace() || command.hasUpdate();
    }

    private static long ttl(SeededRandom random) {
        return random.oneIn(30) ? 0 : random.oneIn(30) ? -1 : random.between(1, 60);
    }

    private static List<MapEntry> entries(SeededRandom random, WorldModel world, boolean isSorted) {
        List<MapEntry> entries = new ArrayList<>();
        for (int i = random.below(4); i > 0; i--) {
            entries.add(MapEntry.newBuilder()
                    .setKey(key(random, isSorted))
                    .setValue(value(random, world))
                    .build());
        }
        return entries;
    }

    private static Command.Builder operation(SeededRandom random, ObjectId dict, Value key, WorldModel world) {
        return switch (random.below(30)) {
            case 24, 25, 26 ->
                random.oneIn(isSorted(world, dict) ? 2 : 10) ? DictDsl.popFirst(dict) : DictDsl.popItem(dict);
            case 27, 28, 29 -> DictDsl.update(dict, entries(random, world, isSorted(world, dict)));
            case 0 -> DictDsl.clear(dict);
            case 1, 2, 3, 4 -> DictDsl.remove(dict, key);
            case 5, 6 -> DictDsl.remove(dict, key, value(random, world));
            case 7, 8 -> DictDsl.replace(dict, key, value(random, world));
            case 9, 10 -> DictDsl.replace(dict, key, value(random, world), value(random, world));
            case 11, 12, 13, 14 -> DictDsl.putIfAbsent(dict, key, value(random, world));
            default -> DictDsl.put(dict, key, value(random, world));
        };
    }

    @Override
    public boolean mayExpire() {
        return true;
    }

    @Override
    public boolean isStep(Command.Builder command) {
        return command.hasDict();
    }

    @Override
    public List<String> reads() {
        return List.of("dict.get", "dict.get", "dict.revision", "dict.has", "dict.size");
    }

    @Override
    public Object watchedAtCreation() {
        return Map.of();
    }
}
