// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import java.time.LocalDate;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Tag;

/** The worlds of the third tier. Each day has its own seeds, so that each scheduled run explores new worlds. */
@Tag("nightly")
class LongWorldsIT extends Worlds {
    private static final int SEEDS = 50;

    LongWorldsIT() {
        super(LocalDate.now(ZoneOffset.UTC).toEpochDay() * SEEDS, SEEDS, 10 * STEPS);
    }
}
