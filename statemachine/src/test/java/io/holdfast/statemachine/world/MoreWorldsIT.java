// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

/** The worlds of the second tier. Their seeds follow those of {@link WorldTest}. */
class MoreWorldsIT extends Worlds {
    MoreWorldsIT() {
        super(WorldTest.SEEDS, 92, STEPS);
    }
}
