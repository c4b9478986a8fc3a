// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Bugs of the garbage collector, which a {@link GarbageWorld} detects. */
final class BugsOfGarbage {
    private BugsOfGarbage() {}

    static List<SeededBug> all() {
        return Stream.of(
                        SeededBug.of(
                                "a new reference during a collection does not mark the object",
                                Set.of(Invariant.GARBAGE, Invariant.NO_FAULT),
                                "core/ReferenceCounts.java",
                                "retained.build()); context.garbage().reach(object);",
                                "retained.build());"),
                        SeededBug.of(
                                "a collection examines objects that are created later",
                                Set.of(Invariant.GARBAGE, Invariant.SEMANTICS),
                                "core/GarbageCollector.java",
                                "object.value() <= collection.getBegan() && marks.isWhite(object)",
                                "marks.isWhite(object)",
                                "Tables.OBJECTS.key(collection.getBegan()).next()",
                                "Tables.OBJECTS.key().afterPrefix()"),
                        SeededBug.of(
                                "handles do not keep their objects from being collected",
                                Invariant.GARBAGE,
                                "core/GarbageCollector.java",
                                "roots(Tables.HANDLES, row -> row.key().number(1), afterHandles(), share)",
                                "roots(Tables.HANDLES, row -> row.key().number(0), afterHandles(), share)"),
                        SeededBug.of(
                                "only the first page of the references of an object is traced",
                                Invariant.GARBAGE,
                                "core/GarbageCollector.java",
                                "if (next == null) { marks.finish",
                                "if (true) { marks.finish"),
                        SeededBug.of(
                                "an object can refer to a condemned one",
                                Set.of(Invariant.GARBAGE, Invariant.SEMANTICS),
                                "core/ReferenceCounts.java",
                                "return context.garbage().isCondemned(object) ? ObjectRegistry.deleted(object) : null;",
                                "return null;"),
                        SeededBug.of(
                                "a deleted object keeps its mark",
                                Set.of(Invariant.NOTHING_LEFT, Invariant.NO_FAULT, Invariant.GARBAGE),
                                "core/ReferenceCounts.java",
                                "context.garbage().deleted(object);",
                                ""),
                        SeededBug.of(
                                "a cycle is found, but its contents are not released",
                                Set.of(Invariant.GARBAGE, Invariant.NOTHING_LEFT, Invariant.SEMANTICS),
                                "core/GarbageCollector.java",
                                "context.machine(row.row().getKind()).releaseContents(context, object);",
                                ""))
                .map(bug -> bug.in(GarbageWorld.class))
                .toList();
    }
}
