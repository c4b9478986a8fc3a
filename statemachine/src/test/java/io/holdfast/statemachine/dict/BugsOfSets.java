// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.dict;

import io.holdfast.statemachine.world.Invariant;
import io.holdfast.statemachine.world.SeededBug;
import java.util.List;

/** Bugs of sets. */
final class BugsOfSets {
    private static final String MACHINE = "dict/SetMachine.java";

    private BugsOfSets() {}

    static List<SeededBug> all() {
        return List.of(
                SeededBug.of(
                        "a set ignores the expected version",
                        Invariant.SEMANTICS,
                        MACHINE,
                        "command.hasIfVersion() &&",
                        "false &&"),
                SeededBug.of(
                        "a set does not store its version",
                        Invariant.SEMANTICS,
                        MACHINE,
                        "after.toBuilder().setVersion(context.revision())",
                        "after.toBuilder()"),
                SeededBug.of(
                        "a set is not swept after its deletion",
                        Invariant.NOTHING_LEFT,
                        MACHINE,
                        "context.sweeps().add(Contents.DICT,",
                        "List.of(Contents.DICT,"));
    }
}
