// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.schedule;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;

/**
 * Endless sequence of faults that depends only on the seed. Each round contains every fault once, in a random order.
 */
public final class Schedule {

    /**
     * One injection.
     *
     * @param calmMillis the time without a fault before it
     * @param seed the seed of the fault's own choices
     */
    public record Step(String fault, int calmMillis, long seed) {}

    private final List<String> faults;
    private final Random random;
    private final List<String> round = new ArrayList<>();

    /** @param faults the names of the faults; {@link #next} needs at least one */
    public Schedule(List<String> faults, long seed) {
        this.faults = faults.stream().sorted().toList();
        this.random = new Random(new SplittableRandom(seed).nextLong()); // close seeds would begin alike
    }

    public Step next() {
        if (round.isEmpty()) {
            round.addAll(faults);
            Collections.shuffle(round, random);
        }
        return new Step(round.remove(0), random.nextInt(500, 2_000), random.nextLong());
    }
}
