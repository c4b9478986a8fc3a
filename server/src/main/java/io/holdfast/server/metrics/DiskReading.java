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
import org.jspecify.annotations.Nullable;

/**
 * Updates figures from the disk on a thread of its own, so that a report keeps their last values while the disk hangs.
 * At most one update runs. Safe for any thread.
 */
public final class DiskReading {
    private static final Duration PATIENCE = Duration.ofSeconds(2);
    private static final Duration STALLED_PATIENCE = Duration.ofMillis(200);

    private final long maxAgeNanos;
    private final Runnable update;
    private final ExecutorService thread;
    private @Nullable Running running;

    private record Running(Future<?> done, long since) {}

    /** Creates the reading. Its thread exists only for a second after each update. */
    public DiskReading(String threadName, Runnable update) {
        this(threadName, Duration.ZERO, update);
    }

    /** Creates a reading whose next update begins at least {@code maxAge} after the last one has begun. */
    public DiskReading(String threadName, Duration maxAge, Runnable update) {
        this.maxAgeNanos = maxAge.toNanos();
        this.update = update;
        this.thread = NodeThreads.pool(threadName, 1, Duration.ofSeconds(1));
    }

    /**
     * Begins an update unless one runs or is recent, and waits until it has ended or is two seconds old.
     *
     * @param isStalled whether the disk is known to make no progress; the wait is shorter then
     */
    public void refresh(boolean isStalled) {
        Running now = begin();
        long left = (isStalled ? STALLED_PATIENCE : PATIENCE).toNanos() - (System.nanoTime() - now.since());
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
        if (running == null || (running.done().isDone() && System.nanoTime() - running.since() >= maxAgeNanos)) {
            running = new Running(thread.submit(update), System.nanoTime());
        }
        return running;
    }
}
