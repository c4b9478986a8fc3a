// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.namespace;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.ListValue;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.TestValues;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.world.KindGenerator;
import io.holdfast.statemachine.world.ObjectModel;
import io.holdfast.statemachine.world.SeededRandom;
import io.holdfast.statemachine.world.WorldModel;
import java.util.List;
import java.util.Map;

/** Generates namespaces and their commands. */
public final class NamespaceGenerator implements KindGenerator {
    /** Names of attributes, not in the order of their bytes. */
    private static final List<String> NAMES = List.of("x", "B", "\u00e9", "a", "ab", "\ud83d\ude00", "\uffee");

    private static final List<String> BAD_NAMES = List.of("", "_x", "_", "y".repeat(513));

    @Override
    public List<Table<?>> objectTables() {
        return List.of(NamespaceTables.NAMESPACES);
    }

    @Override
    public Parameters parameters(SeededRandom random, WorldModel world) {
        return NamespaceDsl.PARAMETERS;
    }

    @Override
    public ObjectModel create(long id, Parameters parameters) {
        return new NamespaceModel(id, parameters);
    }

    static String name(SeededRandom random) {
        return random.oneIn(40) ? random.pick(BAD_NAMES) : random.pick(NAMES);
    }

    private static Value value(SeededRandom random, WorldModel world) {
        return switch (random.below(12)) {
            case 0, 1 -> TestValues.reference(new ObjectId(world.liveObject(random)));
            case 2 -> {
                Value reference = TestValues.reference(new ObjectId(world.liveObject(random)));
                yield Value.newBuilder()
                        .setList(ListValue.newBuilder().addElements(reference).addElements(reference))
                        .build();
            }
            case 3 -> TestValues.value("?");
            case 4 -> TestValues.value("null");
            default -> TestValues.integer(random.below(5));
        };
    }

    @Override
    public Command.Builder command(SeededRandom random, long object, long session, WorldModel world) {
        ObjectId namespace = new ObjectId(object);
        return random.oneIn(3)
                ? NamespaceDsl.delete(namespace, name(random))
                : NamespaceDsl.set(namespace, name(random), value(random, world));
    }

    @Override
    public boolean mayExpire() {
        return true;
    }

    @Override
    public boolean isStep(Command.Builder command) {
        return command.hasNamespace();
    }

    @Override
    public List<String> reads() {
        return List.of("namespace.get", "namespace.has");
    }

    @Override
    public Object watchedAtCreation() {
        return Map.of();
    }
}
