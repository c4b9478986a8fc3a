// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import io.holdfast.statemachine.world.Invariant;
import io.holdfast.statemachine.world.SeededBug;
import java.util.List;
import java.util.Set;

/** Bugs of the times to live of names. */
final class BugsOfExpiry {
    private BugsOfExpiry() {}

    static List<SeededBug> all() {
        return List.of(
                SeededBug.of(
                        "a renewed time to live keeps its old timer",
                        Set.of(Invariant.TIMERS),
                        "core/ObjectExpiry.java",
                        "changed = disarm(object, row.toBuilder());",
                        "changed = row.toBuilder().clearDeadline();"),
                SeededBug.of(
                        "an object that is created with a time to live has none",
                        Set.of(Invariant.TIMERS),
                        "core/ObjectRegistry.java",
                        "if (ttlNanos != 0) {",
                        "if (false) {"));
    }
}
