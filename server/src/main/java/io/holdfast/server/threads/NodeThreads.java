// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.threads;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import com.google.common.util.concurrent.Futures;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import java.time.Duration;
import java.util.Timer;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Creates all threads and executors of a node, apart from those inside Ratis and gRPC. Each thread is a daemon, so that
 * one that hangs on a disk does not keep the process alive. The caller shuts its executor down. A {@link
 * ThreadScope} also does so at its end.
 */
public final class NodeThreads {
    /** Scope of the threads that all nodes of this JVM share. Each ends soon after its last use. */
    public static final ThreadScope SHARED = new ThreadScope("holdfast", error -> {});

    private static final long SHARED_IDLE_MILLIS = 500;

    // The timer of the JDK would never end.
    private static final ScheduledThreadPoolExecutor TIMER =
            new ScheduledThreadPoolExecutor(1, task -> create(SHARED, "holdfast-timer", task));

    static {
        TIMER.setKeepAliveTime(SHARED_IDLE_MILLIS, TimeUnit.MILLISECONDS);
        TIMER.allowCoreThreadTimeOut(true);
    }

    private NodeThreads() {}

    /** Returns a thread that is not started yet. */
    public static Thread create(String name, Runnable task) {
        return create(ThreadScope.current(), name, task);
    }

    /** Returns a thread of a scope; without a scope, of the caller's group. */
    public static Thread create(@Nullable ThreadScope scope, String name, Runnable task) {
        Thread thread = new Thread(scope, task, name, 0, /* inheritThreadLocals= */ false);
        thread.setContextClassLoader(NodeThreads.class.getClassLoader()); // Ratis finds its services with it
        thread.setDaemon(true);
        return thread;
    }

    /** Returns an executor with one thread. The caller bounds the number of tasks. */
    public static ThreadPoolExecutor single(String name) {
        return pool(name, 1, Duration.ZERO);
    }

    /** Returns a pool whose caller bounds the number of tasks. */
    public static ThreadPoolExecutor pool(String name, int threads, Duration idle) {
        return pool(name, threads, idle, new LinkedBlockingQueue<>());
    }

    /**
     * Returns a pool that starts its threads on demand, and rejects tasks while the queue is full.
     *
     * @param idle time after which a thread without tasks ends; zero if it stays
     */
    public static ThreadPoolExecutor pool(String name, int threads, Duration idle, BlockingQueue<Runnable> queue) {
        ThreadPoolExecutor pool =
                new ThreadPoolExecutor(threads, threads, idle.toNanos(), NANOSECONDS, queue, factory(name));
        pool.allowCoreThreadTimeOut(!idle.isZero());
        return scoped(pool);
    }

    /** Returns an executor with one thread for periodic tasks. */
    public static ScheduledExecutorService scheduler(String name) {
        return scoped(new ScheduledThreadPoolExecutor(1, factory(name)) {
            // Reports an error, which would end a periodic task without a trace.
            @Override
            protected void afterExecute(Runnable task, @Nullable Throwable unused) {
                if (task instanceof Future<?> result && result.isDone() && !result.isCancelled()) {
                    try {
                        Futures.getDone(result);
                    } catch (ExecutionException e) {
                        ThreadScope.report(e.getCause());
                    }
                }
            }
        });
    }

    private static ThreadFactory factory(String name) {
        ThreadScope scope = ThreadScope.current();
        return task -> create(scope, name, task);
    }

    private static <T extends ExecutorService> T scoped(T pool) {
        ThreadScope scope = ThreadScope.current();
        if (scope != null) {
            scope.add(pool);
        }
        return pool;
    }

    /** Returns a timer for Ratis. The caller cancels it. */
    public static Timer timer(String name) {
        return new Timer(name, true);
    }

    /** Returns the factory for a group of event loops. Netty appends numbers to the name. */
    public static ThreadFactory forEventLoops(String name) {
        return new DefaultThreadFactory(name, true, Thread.NORM_PRIORITY, ThreadScope.current());
    }

    /** Returns an executor that runs each task after a delay, on a thread of its own. */
    public static Executor delayed(Duration delay) {
        return task ->
                onTimer(delay, () -> create(SHARED, "holdfast-delayed", task).start());
    }

    /** Runs a task that does not block after a delay, on the timer thread of all nodes. */
    public static void onTimer(Duration delay, Runnable task) {
        var _ = TIMER.schedule(task, delay.toNanos(), NANOSECONDS);
    }
}
