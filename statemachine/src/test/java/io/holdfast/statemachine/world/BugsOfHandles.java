// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Bugs of retained handles, attachments, and values that store references. */
final class BugsOfHandles {
    private static final Set<Invariant> LOST = Set.of(Invariant.GARBAGE, Invariant.SEMANTICS);

    private BugsOfHandles() {}

    static List<SeededBug> all() {
        return Stream.of(
                        SeededBug.of(
                                "handles: a retention does not mark its object",
                                LOST,
                                "core/Handles.java",
                                "context.garbage().reach(object);",
                                ""),
                        SeededBug.of(
                                "handles: a second retention is not counted",
                                LOST,
                                "core/Handles.java",
                                "count(key(session, object), handle, +1);",
                                ""),
                        SeededBug.of(
                                "handles: a wait forgets to retain its results",
                                LOST,
                                "core/WaiterQueues.java",
                                ".setRetainResults(context.handles().retainsResults())",
                                ""),
                        SeededBug.of(
                                "handles: the references of an opaque value do not count",
                                LOST,
                                "values/ValueRules.java",
                                " && value.getOpaque().getReferencesCount() == 0",
                                ""),
                        SeededBug.of(
                                "handles: a collection does not trace attachments",
                                LOST,
                                "core/SingleValue.java",
                                "single -> single.isIn(row)",
                                "single -> single == CONTENT && single.isIn(row)"),
                        SeededBug.of(
                                "handles: a deleted object keeps its attachment",
                                Invariant.NOTHING_LEFT,
                                "core/SingleValue.java",
                                "ATTACHMENT.isIn(row) || ",
                                ""),
                        SeededBug.of(
                                "handles: a value keeps the references that it replaces",
                                Invariant.NOTHING_LEFT,
                                "value/AnyValue.java",
                                "context.references().releaseAll(held);",
                                ""),
                        SeededBug.of(
                                "handles: a cycle through a value is not broken",
                                Invariant.NOTHING_LEFT,
                                "value/ValueMachine.java",
                                "SingleValue.CONTENT.clear(context, object);",
                                ""))
                .map(bug -> bug.in(HandleWorld.class))
                .toList();
    }
}
