// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.threads;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;

/**
 * Creates all threads and executors of a node, apart from those inside Ratis and gRPC. Each thread is a daemon, so that
 * one that hangs on a disk does not keep the process alive. The caller shuts its executor down.
 */
public final class NodeThreads {
    private NodeThreads() {}

    /** Returns a thread that is not started yet. */
    public static Thread create(String name, Runnable task) {
        Thread thread = new Thread(task, name);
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
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                threads, threads, idle.toNanos(), NANOSECONDS, queue, task -> create(name, task));
        pool.allowCoreThreadTimeOut(!idle.isZero());
        return pool;
    }

    /** Returns an executor with one thread for periodic tasks. */
    public static ScheduledExecutorService scheduler(String name) {
        return Executors.newSingleThreadScheduledExecutor(task -> create(name, task));
    }

    /** Returns the factory for a group of event loops. Netty appends numbers to the name. */
    public static ThreadFactory forEventLoops(String name) {
        return new DefaultThreadFactory(name, true);
    }

    /** Returns an executor that runs each task after a delay, on the default executor of the JDK. */
    public static Executor delayed(Duration delay) {
        return CompletableFuture.delayedExecutor(delay.toNanos(), NANOSECONDS);
    }

    /** Runs a task that does not block after a delay, on the timer thread of the JDK. */
    public static void onTimer(Duration delay, Runnable task) {
        CompletableFuture.delayedExecutor(delay.toNanos(), NANOSECONDS, Runnable::run)
                .execute(task);
    }
}
