// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.concurrent;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Creates the daemon threads of a client, and waits until they have ended. This class is thread-safe. */
public final class ClientThreads {
    /**
     * Stack size. It does not depend on the JVM's default, because these threads send requests that a thread with a
     * small stack has left.
     */
    private static final long STACK_BYTES = 1 << 20;

    private final @Nullable ClassLoader loader;
    private final Set<Thread> created = ConcurrentHashMap.newKeySet();

    /**
     * Creates an instance without threads.
     *
     * @param loader the context class loader of the threads; null for threads that do not run code of the application,
     *     and must not keep its classes alive
     */
    public ClientThreads(@Nullable ClassLoader loader) {
        this.loader = loader;
    }

    /** Returns a factory for threads with this name. */
    public ThreadFactory named(String name) {
        return task -> added(new Thread(null, task, name, STACK_BYTES));
    }

    /** Returns how many threads wait neither for a lock nor for a signal or a time. */
    long runnable() {
        return created.stream()
                .filter(thread -> thread.getState() == Thread.State.RUNNABLE)
                .count();
    }

    private Thread added(Thread thread) {
        thread.setDaemon(true);
        thread.setContextClassLoader(loader);
        created.removeIf(each -> each.getState() == Thread.State.TERMINATED);
        created.add(thread);
        return thread;
    }

    /**
     * Waits until all threads except the calling one have ended. An interrupt does not end the wait, and the interrupt
     * status is kept.
     *
     * @return false if a thread has not ended in time
     */
    public boolean awaitEnd(long nanos) {
        long deadline = System.nanoTime() + nanos;
        boolean interrupted = false;
        boolean ended = true;
        for (Thread thread : created) {
            while (thread != Thread.currentThread() && thread.isAlive() && ended) {
                long left = deadline - System.nanoTime();
                ended = left > 0;
                try {
                    TimeUnit.NANOSECONDS.timedJoin(thread, left);
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return ended;
    }
}
