// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.warmup;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Decides when the warm-up may run. Each request of the real cluster delays it, and many end it. Not thread-safe. */
final class WarmUpPace {
    /** Pause for each real request. From 200 a second on, they warm the node themselves. */
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private static final long MAX_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final long end;
    private long requests;
    private long resumeAt;

    /** Next step of the warm-up. */
    enum Step {
        RUN,
        PAUSE,
        END
    }

    WarmUpPace(long now, Duration limit, long requests) {
        this.end = now + limit.toNanos();
        this.resumeAt = now;
        this.requests = requests;
    }

    /** Returns the step at a monotonic time in nanoseconds, with the count of real requests so far. */
    Step next(long now, long count) {
        long added = Math.min(Math.max(0, count - requests), Integer.MAX_VALUE);
        long pause = Math.max(0, resumeAt - now) + added * PAUSE_NANOS;
        requests = count;
        resumeAt = now + pause;
        if (now - end >= 0 || pause > MAX_PAUSE_NANOS) {
            return Step.END;
        }
        return pause > 0 ? Step.PAUSE : Step.RUN;
    }
}
