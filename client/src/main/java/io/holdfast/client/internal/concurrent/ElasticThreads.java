// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.concurrent;

import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs tasks that may block on few threads, and adds threads while tasks wait behind blocked ones. So a thousand short
 * tasks need no thousand threads, and a blocked task delays the others only for milliseconds. A fork-join pool would
 * notice only the waits that are announced to it.
 *
 * <p>The callers bound the tasks: each call and each {@link SerialTask} has at most one. This class is thread-safe.
 */
public final class ElasticThreads implements Executor {
    private static final Logger LOG = LoggerFactory.getLogger(ElasticThreads.class);
    private static final int USUAL =
            Math.min(4, Math.max(2, Runtime.getRuntime().availableProcessors()));
    private static final int MOST_THREADS = 32_767;
    private static final long STALL_MILLIS = 5;
    private static final long IDLE_SECONDS = 10;

    private final ClientThreads threads;
    private final ThreadPoolExecutor pool;
    private final ScheduledExecutorService timer;
    private final AtomicLong submitted = new AtomicLong();
    private final AtomicLong begun = new AtomicLong();
    private final AtomicLong finished = new AtomicLong();
    private final AtomicBoolean checking = new AtomicBoolean();

    /**
     * Creates an instance without threads.
     *
     * @param loader the context class loader of the threads
     * @param timer runs the checks for stalls
     */
    public ElasticThreads(String name, @Nullable ClassLoader loader, ScheduledExecutorService timer) {
        this.threads = new ClientThreads(loader);
        this.timer = timer;
        this.pool = new ThreadPoolExecutor(
                USUAL, MOST_THREADS, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), threads.named(name));
    }

    /** Runs a task. After {@link #close}, it runs in the calling thread. */
    @Override
    public void execute(Runnable task) {
        submitted.incrementAndGet();
        try {
            pool.execute(() -> run(task));
        } catch (RejectedExecutionException e) {
            run(task);
            return;
        }
        if (submitted.get() - finished.get() > USUAL) { // only now, because other tasks may have overtaken this one
            checkSoon();
        }
    }

    private void run(Runnable task) {
        begun.incrementAndGet();
        try {
            Owner.runAsNew(task);
        } finally {
            finished.incrementAndGet();
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the check handles its errors
    private void checkSoon() {
        if (!checking.get() && checking.compareAndSet(false, true)) {
            long before = finished.get();
            long due = submitted.get();
            try {
                timer.schedule(() -> check(before, due), STALL_MILLIS, TimeUnit.MILLISECONDS);
            } catch (RejectedExecutionException e) {
                LOG.trace("check rejected after shutdown", e);
            } catch (OutOfMemoryError e) { // the next task tries again
                checking.set(false);
            }
        }
    }

    private void check(long finishedBefore, long submittedBefore) {
        checking.set(false);
        if (pool.getQueue().isEmpty()) {
            return;
        }
        boolean isOverdue = pool.getQueue().size() > submitted.get() - submittedBefore;
        // A free thread lacks only a processor. It counts as waiting until it has one, and a new one would not help.
        boolean isNoneFree = begun.get() - finished.get() >= pool.getPoolSize();
        // A thread that spins or reads a socket is runnable, so only the lack of progress reveals it.
        if (isOverdue && isNoneFree && (finished.get() == finishedBefore || threads.runnable() < USUAL)) {
            grow();
        }
        checkSoon();
    }

    /** Starts threads for waiting tasks. They are above the core size at once, so they end when they are idle. */
    private void grow() {
        int size = pool.getPoolSize();
        try {
            pool.setCorePoolSize(Math.min(MOST_THREADS, Math.max(USUAL, size + Math.max(1, size / 4))));
        } catch (OutOfMemoryError e) {
            LOG.debug("no further thread; the tasks wait", e);
        } finally {
            pool.setCorePoolSize(USUAL);
        }
    }

    /** Finishes the current tasks, and waits at most this long for them. */
    public void close(long nanos) {
        pool.shutdown();
        var _ = threads.awaitEnd(nanos);
    }
}
