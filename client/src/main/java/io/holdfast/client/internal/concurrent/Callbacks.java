// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.concurrent;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs code of the application: the completion of futures, listeners, and functions that are arguments of asynchronous
 * methods.
 *
 * <p>The tasks run on the application's executor, if there is one, and otherwise on {@link ElasticThreads},
 * which add threads while others are blocked. They never run on threads that maintain the session. The application's
 * executor can block the submitting thread, or run the task there, so a separate thread submits the tasks. A task that
 * the executor rejects is handled by the pool.
 *
 * <p>Listeners report losses, so they have a pool of their own, in which no future is before them.
 *
 * <p>This class is thread-safe. Only {@link #close} blocks.
 */
public final class Callbacks implements AutoCloseable {
    /** Maximum number of tasks that wait for a blocking executor. Further tasks are rejected. */
    private static final int MOST_WAITING = 65_536;

    private static final long CLOSE_NANOS = TimeUnit.MILLISECONDS.toNanos(1_500);
    private static final long LEAST_CLOSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /** Time that a listener waits for the application's executor. It is well below the default lock delay. */
    private static final long PATIENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final ClientThreads timerThread = new ClientThreads(null);
    private final ScheduledThreadPoolExecutor timer;
    private final ElasticThreads pool;
    private final ElasticThreads listeners;
    private final @Nullable ToProgram toProgram;

    /** Calls of listeners that were passed to the application's executor, until their time there has passed. */
    private final Set<Callback> untaken = ConcurrentHashMap.newKeySet();

    /** The application's executor, and the thread that submits tasks to it. */
    private record ToProgram(Executor executor, ClientThreads threads, ThreadPoolExecutor thread) {
        static ToProgram through(Executor executor, String threadName, @Nullable ClassLoader loader) {
            ClientThreads threads = new ClientThreads(loader);
            ThreadPoolExecutor thread = new ThreadPoolExecutor(
                    1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(MOST_WAITING), threads.named(threadName));
            thread.prestartCoreThread(); // now, because starting a thread later can fail
            return new ToProgram(executor, threads, thread);
        }
    }

    /**
     * Creates the threads for callbacks.
     *
     * @param program the application's executor; null if it has none
     * @param loader the context class loader of the threads
     */
    public Callbacks(String clientName, @Nullable Executor program, @Nullable ClassLoader loader) {
        this.timer = new ScheduledThreadPoolExecutor(1, timerThread.named("holdfast-stalls-" + clientName));
        timer.setKeepAliveTime(10, TimeUnit.SECONDS);
        timer.allowCoreThreadTimeOut(true);
        this.pool = new ElasticThreads("holdfast-callback-" + clientName, loader, timer);
        this.listeners = new ElasticThreads("holdfast-listener-" + clientName, loader, timer);
        this.toProgram =
                program == null ? null : ToProgram.through(program, "holdfast-hand-over-" + clientName, loader);
    }

    /**
     * Runs a callback. After {@link #close}, it runs in the calling thread.
     *
     * @throws Error if memory is exhausted, for example for a new thread; the callback can then be submitted again
     */
    public void execute(Callback callback) {
        ToProgram to = toProgram;
        if (to == null) {
            pool.execute(callback);
            return;
        }
        try {
            to.thread().execute(() -> handOver(callback, to.executor()));
        } catch (RejectedExecutionException e) { // too many tasks wait, or the client is closed
            pool.execute(() -> callback.reject(e));
        }
    }

    private void handOver(Callback callback, Executor executor) {
        try {
            Owner.runAsNew(() -> executor.execute(callback)); // it may run the task in this thread
        } catch (Throwable e) { // any exception or error of the application's executor counts as a rejection
            pool.execute(() -> callback.reject(e));
        }
    }

    /** Calls a listener. The client's own threads do so if the application's executor rejects or delays the call. */
    @SuppressWarnings("FutureReturnValueIgnored") // the timer only passes the call on
    public void callListener(Runnable call) {
        Callback once = new Callback(call, rejection -> call.run());
        if (toProgram == null) {
            listeners.execute(once);
            return;
        }
        untaken.add(once);
        execute(once);
        try {
            timer.schedule(() -> takeBack(once), PATIENCE_NANOS, TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) { // the client is closed
            takeBack(once);
        }
    }

    private void takeBack(Callback call) {
        if (untaken.remove(call) && !call.hasBegun()) {
            listeners.execute(call);
        }
    }

    /** Returns threads that do not depend on the application's executor. Tasks may block; callers bound them. */
    public Executor ownThreads() {
        return listeners;
    }

    /** Accepts no more callbacks, and waits for a short time until the current ones are complete. */
    @Override
    public void close() {
        long begun = System.nanoTime();
        ToProgram to = toProgram;
        if (to != null) {
            to.thread().shutdown();
            to.threads().awaitEnd(CLOSE_NANOS); // first, because tasks that the executor rejects need the pool
        }
        untaken.forEach(this::takeBack);
        listeners.close(Math.max(LEAST_CLOSE_NANOS, CLOSE_NANOS - (System.nanoTime() - begun)));
        pool.close(Math.max(LEAST_CLOSE_NANOS, CLOSE_NANOS - (System.nanoTime() - begun)));
        timer.shutdownNow();
        timerThread.awaitEnd(CLOSE_NANOS);
    }
}
