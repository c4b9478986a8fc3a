// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.concurrent;

import java.lang.ref.WeakReference;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The owner of the locks that the running code acquires: a thread of the application, or one task on a thread of the
 * client. Unrelated tasks share such a thread. If it were their owner, a reentrant lock would admit all of them.
 */
public final class Owner {
    /** The tags of tasks are above the ids of threads, and still exact as numbers of JSON. */
    private static final AtomicLong TASK_TAGS = new AtomicLong(1L << 52);

    private static final ThreadLocal<@Nullable Owner> CURRENT = new ThreadLocal<>();

    private final long tag;

    /** Null for a task. */
    private final @Nullable WeakReference<Thread> thread;

    private volatile boolean hasReturned;

    private Owner(long tag, @Nullable WeakReference<Thread> thread) {
        this.tag = tag;
        this.thread = thread;
    }

    /** Returns the owner of the calling code. */
    public static Owner current() {
        Owner task = CURRENT.get();
        return task != null ? task : new Owner(currentTag(), new WeakReference<>(Thread.currentThread()));
    }

    /** Returns the number by which the cluster identifies the owner of the calling code within its session. */
    public static long currentTag() {
        Owner task = CURRENT.get();
        return task != null ? task.tag : Thread.currentThread().getId();
    }

    /** Runs a task in the calling thread, as an owner that holds nothing and ends with the task. */
    public static void runAsNew(Runnable task) {
        Owner outer = CURRENT.get();
        Owner own = new Owner(TASK_TAGS.incrementAndGet(), null);
        try {
            CURRENT.set(own);
            task.run();
        } finally {
            own.hasReturned = true;
            CURRENT.set(outer);
        }
    }

    /** Runs one of several callbacks of a task as a new owner. A thread of the application stays the owner. */
    public static void runApart(Runnable callback) {
        if (CURRENT.get() == null) {
            callback.run();
        } else {
            runAsNew(callback);
        }
    }

    /** Calls a function in the calling thread, on behalf of this owner. */
    public <T extends @Nullable Object> T call(Supplier<T> function) {
        Owner outer = CURRENT.get();
        try {
            CURRENT.set(this);
            return function.get();
        } finally {
            CURRENT.set(outer);
        }
    }

    /** Returns whether the thread or the task has ended. */
    public boolean hasEnded() {
        if (thread == null) {
            return hasReturned;
        }
        Thread known = thread.get();
        return known == null || !known.isAlive();
    }
}
