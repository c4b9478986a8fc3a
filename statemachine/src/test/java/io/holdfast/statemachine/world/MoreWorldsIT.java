// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import org.junit.jupiter.api.Tag;

/** The worlds of the second tier. Their seeds follow those of {@link WorldTest}. */
@Tag("long")
class MoreWorldsIT extends Worlds {
    MoreWorldsIT() {
        super(WorldTest.SEEDS, 92, STEPS);
    }
}
