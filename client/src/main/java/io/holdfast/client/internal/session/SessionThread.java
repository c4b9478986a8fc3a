// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import io.holdfast.client.internal.concurrent.ClientThreads;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The daemon thread that maintains the session of a client. Its tasks must be short and must not block, and it never
 * runs code of the application.
 */
final class SessionThread {
    private static final Logger LOG = LoggerFactory.getLogger(SessionThread.class);

    private final ClientThreads threads = new ClientThreads(null);
    private final ScheduledThreadPoolExecutor thread;
    private final Consumer<Throwable> failures;

    /** @param failures receives each exception or error of a task */
    SessionThread(String name, Consumer<Throwable> failures) {
        this.failures = failures;
        this.thread = new ScheduledThreadPoolExecutor(1, threads.named(name));
        thread.setRemoveOnCancelPolicy(true);
        thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    /** Runs a task as soon as possible, or never after {@link #shutdown}. */
    void post(Runnable task) {
        try {
            thread.execute(() -> run(task));
        } catch (RejectedExecutionException e) {
            LOG.trace("task rejected after shutdown", e);
        }
    }

    /** Runs a task after a delay, or never after {@link #shutdown}. */
    Future<?> schedule(Runnable task, long delayNanos) {
        try {
            return thread.schedule(() -> run(task), delayNanos, TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            LOG.trace("task rejected after shutdown", e);
            return CompletableFuture.completedFuture(null);
        }
    }

    /** Any exception is caught, because the session would be lost without this thread. */
    private void run(Runnable task) {
        try {
            task.run();
        } catch (Throwable e) {
            LOG.error("internal error; the session continues if possible, please report this", e);
            failures.accept(e);
        }
    }

    /** Starts no further tasks. */
    void shutdown() {
        thread.shutdown();
    }

    /** Waits until the thread has ended. An interrupt does not end the wait, and the interrupt status is kept. */
    void awaitEnd(long nanos) {
        var _ = threads.awaitEnd(nanos);
    }
}
