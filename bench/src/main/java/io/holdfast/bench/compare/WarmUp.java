// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.compare;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/** Runs all loads in turn, until the rates of three cycles agree within 5 %, and for at least 45 s. */
final class WarmUp {
    private static final long MIN_SECONDS = 45;

    private static final long CYCLE_MILLIS = 6_000;
    private static final double AGREEMENT = 1.05;

    private WarmUp() {}

    /**
     * Returns whether the rates have agreed in time. Runs at least one cycle.
     */
    static boolean run(Deployment deployment, List<Load> loads, long minSeconds, long maxSeconds) throws IOException {
        List<Double> rates = new ArrayList<>();
        long seconds;
        do {
            rates.add(cycle(deployment, loads));
            seconds = rates.size() * CYCLE_MILLIS / 1_000;
            System.err.printf(
                    Locale.ROOT,
                    "warming up %s: %d s, %,.0f calls/s%n",
                    deployment.product,
                    seconds,
                    rates.get(rates.size() - 1));
        } while ((seconds < minSeconds || !isWarm(seconds, rates)) && seconds < maxSeconds);
        return isWarm(seconds, rates);
    }

    static boolean isWarm(long seconds, List<Double> rates) {
        List<Double> last = rates.subList(Math.max(0, rates.size() - 3), rates.size());
        return seconds >= MIN_SECONDS && last.size() == 3 && Collections.max(last) <= AGREEMENT * Collections.min(last);
    }

    /** Returns the geometric mean of the rates, so that each load has the same influence. */
    private static double cycle(Deployment deployment, List<Load> loads) throws IOException {
        double logarithms = 0;
        for (Load load : loads) {
            logarithms += Math.log(deployment
                    .run(new Load(load.operation(), load.callers(), 0), CYCLE_MILLIS / loads.size())
                    .rate());
        }
        return Math.exp(logarithms / loads.size());
    }
}
