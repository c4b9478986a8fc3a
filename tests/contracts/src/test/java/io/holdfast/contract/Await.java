// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract;

import io.holdfast.server.node.Polling;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/** Waits for conditions on a real cluster, by polling. */
public final class Await {
    private static final Duration PATIENCE = Duration.ofSeconds(20);
    private static final long POLL_MILLIS = 5;

    private Await() {}

    public static void until(Callable<Boolean> condition) throws Exception {
        until(condition, PATIENCE);
    }

    public static void until(Callable<Boolean> condition, Duration patience) throws Exception {
        if (!Polling.within(patience, POLL_MILLIS, condition::call)) {
            throw new AssertionError("It did not come true within " + patience);
        }
    }

    /** Returns the milliseconds since a {@link System#nanoTime}. */
    public static long millisSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
    }
}
