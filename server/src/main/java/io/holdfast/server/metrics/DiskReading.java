// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.metrics;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;
import io.holdfast.server.threads.NodeThreads;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Updates figures from the disk on a thread of its own, so that a report keeps their last values while the disk hangs.
 * At most one update runs. Safe for any thread.
 */
public final class DiskReading {
    private static final Duration PATIENCE = Duration.ofSeconds(2);
    private static final Duration STALLED_PATIENCE = Duration.ofMillis(200);

    private final long periodNanos;
    private final Runnable update;
    private final ExecutorService thread;
    private final LongSupplier clock;
    private @Nullable Running running;

    /** Time until which the figures of the last update are recent. */
    private volatile long recentUntil;

    private record Running(Future<?> done, long since) {}

    /** Creates the reading. Its thread exists only for a second after each update. */
    public DiskReading(String threadName, Runnable update) {
        this(threadName, Duration.ZERO, update);
    }

    /**
     * Creates a reading whose next update begins at least one period after the last one has begun. Figures are recent
     * for two periods, so a frequent caller does not wait for the disk.
     */
    public DiskReading(String threadName, Duration period, Runnable update) {
        this(threadName, period, update, System::nanoTime);
    }

    DiskReading(String threadName, Duration period, Runnable update, LongSupplier clock) {
        this.periodNanos = period.toNanos();
        this.clock = clock;
        this.recentUntil = clock.getAsLong();
        this.update = update;
        this.thread = NodeThreads.pool(threadName, 1, Duration.ofSeconds(1));
    }

    /**
     * Begins an update if one is due. Unless the figures are recent, waits until it has ended or is two seconds old.
     *
     * @param isStalled whether the disk is known to make no progress; the wait is shorter then
     */
    public void refresh(boolean isStalled) {
        Running now = begin();
        if (clock.getAsLong() - recentUntil < 0) {
            return;
        }
        long left = (isStalled ? STALLED_PATIENCE : PATIENCE).toNanos() - (clock.getAsLong() - now.since());
        try {
            Uninterruptibles.getUninterruptibly(now.done(), left, TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            Throwables.throwIfUnchecked(e.getCause() != null ? e.getCause() : e);
            throw new IllegalStateException(e);
        } catch (TimeoutException expected) {
            // The caller reports the last values.
        }
    }

    private synchronized Running begin() {
        long now = clock.getAsLong();
        if (running == null || (running.done().isDone() && now - running.since() >= periodNanos)) {
            Future<?> done = thread.submit(() -> {
                update.run();
                recentUntil = now + 2 * periodNanos;
            });
            running = new Running(done, now);
        }
        return running;
    }
}
