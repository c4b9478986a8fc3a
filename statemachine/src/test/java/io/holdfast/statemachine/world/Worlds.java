// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;

/**
 * Runs worlds with a range of seeds; each tier of tests has a subclass with its own range. The options {@code
 * -DfirstSeed=F -Dseeds=N -Dsteps=M} choose another range, and {@code -Dseed=S} runs one world alone.
 */
abstract class Worlds {
    static final int STEPS = 500;

    private final long firstSeed;
    private final int seeds;
    private final int steps;

    Worlds(long firstSeed, int seeds, int steps) {
        Long only = Long.getLong("seed");
        this.firstSeed = only != null ? only : Long.getLong("firstSeed", firstSeed);
        this.seeds = only != null ? 1 : Integer.getInteger("seeds", seeds);
        this.steps = Integer.getInteger("steps", steps);
    }

    @Test
    void worlds_holdTheInvariants() {
        forEachSeed(seed -> new World(seed).run(steps));
    }

    @Test
    void worldsOfGarbage_holdTheInvariants() {
        forEachSeed(seed -> new GarbageWorld(seed).run(steps));
    }

    @Test
    void worldsOfHandles_holdTheInvariants() {
        forEachSeed(seed -> new HandleWorld(seed).run(steps));
    }

    private void forEachSeed(LongConsumer world) {
        for (long seed = firstSeed; seed < firstSeed + seeds; seed++) {
            try {
                world.accept(seed);
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError(
                        e.getMessage() + "\nReplay: mvn -pl statemachine -am -Dtest=WorldTest -Dseed=" + seed
                                + " -Dsteps=" + steps + " test",
                        e);
            }
        }
    }
}
