// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.concurrent;

import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** Converts durations for the protocol and for messages. */
public final class Timeouts {
    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final long NANOS_PER_SECOND = 1_000_000_000;

    private Timeouts() {}

    /**
     * Returns a duration in nanoseconds. A negative duration becomes 0, and one that is too long becomes {@link
     * Long#MAX_VALUE}.
     */
    public static long nanos(Duration timeout) {
        if (timeout.isNegative()) {
            return 0;
        }
        try {
            return timeout.toNanos();
        } catch (ArithmeticException e) {
            return Long.MAX_VALUE;
        }
    }

    /** Returns a time in nanoseconds, like {@link #nanos(Duration)}. */
    public static long nanos(long time, TimeUnit unit) {
        return Math.max(0, unit.toNanos(time));
    }

    /**
     * Returns a duration in milliseconds. It is rounded up, because 0 often stands for a default. A negative duration
     * becomes 0, and one that is too long becomes {@link Long#MAX_VALUE}.
     */
    public static long millis(Duration timeout) {
        if (timeout.isNegative()) {
            return 0;
        }
        try {
            return timeout.plusNanos(NANOS_PER_MILLI - 1).toMillis();
        } catch (ArithmeticException e) {
            return Long.MAX_VALUE;
        }
    }

    /** Returns a duration as text: {@code 2 ms} below one second, otherwise {@code 30.0 s}. */
    public static String words(long nanos) {
        return nanos < NANOS_PER_SECOND
                ? nanos / NANOS_PER_MILLI + " ms"
                : String.format(Locale.ROOT, "%.1f s", (double) nanos / NANOS_PER_SECOND);
    }
}
