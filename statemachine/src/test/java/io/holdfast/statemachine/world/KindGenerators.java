// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import com.google.protobuf.Message;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.statemachine.KindClasses;
import io.holdfast.statemachine.store.Table;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** Generators of all kinds of the protocol. */
final class KindGenerators {
    private static final Map<Kind, KindGenerator> ALL = KindClasses.find("Generator", KindGenerator.class);

    /** Kinds, each as often as its commands are sent. */
    static final List<Kind> WEIGHTED = repeated(KindGenerator::weight);

    /** Kinds, each as often as many commands wait for one of its objects. */
    static final List<Kind> CROWDED = repeated(KindGenerator::crowdWeight);

    private KindGenerators() {}

    private static List<Kind> repeated(ToIntFunction<KindGenerator> weight) {
        return ALL.keySet().stream()
                .flatMap(kind -> Collections.nCopies(weight.applyAsInt(of(kind)), kind).stream())
                .toList();
    }

    static Collection<KindGenerator> all() {
        return ALL.values();
    }

    static KindGenerator of(Kind kind) {
        return ALL.get(kind);
    }

    static Kind kind(Parameters parameters) {
        return KindClasses.kind(parameters.getKindCase().name());
    }

    /** Returns the tables of all kinds whose keys begin with the id of an object. */
    static Stream<Table<?>> objectTables() {
        return ALL.values().stream().flatMap(generator -> generator.objectTables().stream());
    }

    /** Returns whether a command to an object is for objects of that kind. */
    static boolean isFor(Command command, Kind kind) {
        if (command.getLock().getShared() || (command.hasLock() && kind == Kind.KIND_READ_WRITE_LOCK)) {
            return kind == Kind.KIND_READ_WRITE_LOCK
                    && command.getLock().getKey().isEmpty();
        }
        if (!command.getLock().getKey().isEmpty()) {
            return kind == Kind.KIND_LOCK_TABLE;
        }
        if (kind == Kind.KIND_ELECTION && command.getLock().hasForceRelease()) {
            return true;
        }
        return KindClasses.kind(command.getOperationCase().name()) == (kind == Kind.KIND_RLOCK ? Kind.KIND_LOCK : kind);
    }

    /** Returns the object of a command to an object. */
    static long object(Command command) {
        Message operation = (Message) command.getField(Command.getDescriptor()
                .findFieldByNumber(command.getOperationCase().getNumber()));
        return (Long) operation.getField(operation.getDescriptorForType().findFieldByName("object"));
    }
}
