// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import io.holdfast.client.internal.transport.Channels;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Wakes the session thread if a rest ends, and the leader does not grant the next one soon. So that thread need not
 * wake up to check each answer. The timer belongs to the transport, whose thread receives the answer anyway. Safe for
 * any thread.
 */
final class RestAlarm {
    /** Time for the answer. The leader delays it by up to 140 ms. */
    static final long ANSWER_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final Channels channels;
    private final Runnable wake;
    private @Nullable ScheduledFuture<?> timer;
    private long restNanos;

    /** @param wake must not block */
    RestAlarm(Channels channels, Runnable wake) {
        this.channels = channels;
        this.wake = wake;
    }

    /**
     * Moves the alarm behind a rest of that length, of which some nanoseconds are left. If the rest is shorter than the
     * previous one, the alarm is at its end, because the session thread may sleep for the previous length.
     */
    synchronized void restBegan(long nanos, long left) {
        ScheduledFuture<?> earlier = timer;
        timer = channels.schedule(wake, nanos < restNanos ? left : left + ANSWER_NANOS);
        restNanos = nanos;
        if (earlier != null) { // last, so that a failure leaves an alarm
            earlier.cancel(false);
        }
    }

    /** Returns the probable nanoseconds of the next rest, if the alarm is about to check for it; else 0. */
    synchronized long expectedRest() {
        long delay = timer == null ? 0 : timer.getDelay(TimeUnit.NANOSECONDS);
        return delay > 0 && delay < 2 * ANSWER_NANOS ? restNanos : 0;
    }
}
