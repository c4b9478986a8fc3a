// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.threads;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Threads of one node in the JVM of another program. A thread inherits the group of its creator, so the scope also has
 * the threads of Ratis and Netty. Safe for any thread.
 */
public final class ThreadScope extends ThreadGroup {
    private static final Logger LOG = LoggerFactory.getLogger(ThreadScope.class);

    private final Set<ExecutorService> pools = Collections.newSetFromMap(new WeakHashMap<>());

    /** Null after the end. Shared threads that began in this group keep it, and it must not keep its node. */
    private volatile @Nullable Consumer<Error> onError;

    /** @param onError receives each error that has ended a thread or a task, apart from stack overflows */
    public ThreadScope(String name, Consumer<Error> onError) {
        super(root(), name);
        this.onError = onError;
    }

    private static ThreadGroup root() {
        ThreadGroup group = Thread.currentThread().getThreadGroup();
        while (group.getParent() != null) {
            group = group.getParent();
        }
        return group;
    }

    /** Returns the scope of the current thread; null if its node owns the process. */
    static @Nullable ThreadScope current() {
        ThreadGroup group = Thread.currentThread().getThreadGroup();
        while (group != null && !(group instanceof ThreadScope)) {
            group = group.getParent();
        }
        return (ThreadScope) group;
    }

    /** Passes an error to the scope of the current thread, because a library is about to discard it. */
    public static void report(@Nullable Throwable failure) {
        ThreadScope scope = current();
        if (scope != null) {
            scope.passOn(failure);
        }
    }

    private void passOn(@Nullable Throwable failure) {
        Consumer<Error> receiver = onError;
        if (receiver != null && failure instanceof Error error && !(error instanceof StackOverflowError)) {
            receiver.accept(error);
        }
    }

    /**
     * Bypasses the default handler of the program, which may end the JVM. A thread of the JDK's common pool is in this
     * group if a task of Ratis has started it, but it belongs to the program.
     */
    @Override
    public void uncaughtException(Thread thread, Throwable failure) {
        if (thread instanceof ForkJoinWorkerThread) {
            super.uncaughtException(thread, failure);
            return;
        }
        passOn(failure);
        LOG.error("thread failed name={}", thread.getName(), failure);
    }

    void add(ExecutorService pool) {
        synchronized (pools) {
            pools.add(pool);
        }
    }

    /** Shuts down all pools that threads of this scope have created, and passes on no more errors. */
    public void end() {
        onError = null;
        synchronized (pools) {
            pools.forEach(ExecutorService::shutdown);
            pools.clear();
        }
    }

    /** Waits until the threads have ended, at most for that time. */
    public void awaitThreads(Duration patience) {
        long deadline = System.nanoTime() + patience.toNanos();
        while (hasThreads() && System.nanoTime() - deadline < 0) {
            Uninterruptibles.sleepUninterruptibly(Duration.ofMillis(10));
        }
    }

    /** Skips the threads of the JDK's common pool and of the timers of Ratis, which serve the whole JVM. */
    private boolean hasThreads() {
        Thread[] threads = new Thread[activeCount() + 1];
        return Arrays.stream(threads, 0, enumerate(threads))
                .anyMatch(thread -> !(thread instanceof ForkJoinWorkerThread)
                        && !thread.getClass().getName().equals("java.util.TimerThread"));
    }
}
