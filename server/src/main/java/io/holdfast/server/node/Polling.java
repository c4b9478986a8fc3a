// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Waits for conditions that real nodes fulfil at an unknown time, in tests and tools. */
public final class Polling {
    private static final long PERIOD_MILLIS = 10;

    private Polling() {}

    /** Condition whose exception ends the wait. */
    public interface Condition<E extends Exception> {
        boolean holds() throws E;
    }

    /** Tests the condition every 10 ms; see {@link #within(Duration, long, Condition)}. */
    public static <E extends Exception> boolean within(Duration patience, Condition<E> condition) throws E {
        return within(patience, PERIOD_MILLIS, condition);
    }

    /** Returns true when the condition holds; false when the time is over or the thread has its interrupt status. */
    public static <E extends Exception> boolean within(Duration patience, long periodMillis, Condition<E> condition)
            throws E {
        long deadline = System.nanoTime() + patience.toNanos();
        while (!condition.holds()) {
            if (System.nanoTime() - deadline >= 0 || Thread.currentThread().isInterrupted()) {
                return false;
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(periodMillis));
        }
        return true;
    }
}
