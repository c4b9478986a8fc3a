// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

/** The worlds of the first tier. Longer runs are faster with {@code -Dworld.jit=}. */
class WorldTest extends Worlds {
    static final int SEEDS = 8;

    WorldTest() {
        super(0, SEEDS, STEPS);
    }
}
