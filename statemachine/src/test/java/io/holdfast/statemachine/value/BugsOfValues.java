// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.value;

import io.holdfast.statemachine.world.Invariant;
import io.holdfast.statemachine.world.SeededBug;
import java.util.List;

/** Bugs of values. */
final class BugsOfValues {
    private BugsOfValues() {}

    static List<SeededBug> all() {
        return List.of(SeededBug.of(
                "get-and-add of a value returns the sum",
                Invariant.SEMANTICS,
                "value/ValueMachine.java",
                "cell.getAndAdd(",
                "cell.addAndGet("));
    }
}
