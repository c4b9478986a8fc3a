// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.concurrent;

import java.lang.ref.WeakReference;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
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

    /** The task that runs this chain of stages; null for other owners. */
    private final @Nullable Owner host;

    private volatile boolean hasReturned;

    /** Stages of futures that follow each other. They are one owner as long as one task of the client runs them. */
    static final class Chain {
        private volatile @Nullable Owner owner;
        private volatile @Nullable Thread extending;

        /** Adds a stage. If it runs at once, it is a part of the calling code, and has the same owner. */
        <F> F extend(Function<Chain, F> attach) {
            extending = Thread.currentThread();
            try {
                return attach.apply(this);
            } finally {
                extending = null;
            }
        }

        /** Calls a stage. A thread of the application stays the owner. */
        <T extends @Nullable Object> T call(Supplier<T> stage) {
            Owner task = CURRENT.get();
            if (task == null || Thread.currentThread().equals(extending)) {
                return stage.get();
            }
            Owner own = owner;
            if (own == null || !task.equals(own.host)) {
                own = new Owner(TASK_TAGS.incrementAndGet(), null, task);
                owner = own;
            }
            return own.call(stage);
        }

        void run(Runnable stage) {
            boolean _ = call(() -> {
                stage.run();
                return true;
            });
        }
    }

    private Owner(long tag, @Nullable WeakReference<Thread> thread, @Nullable Owner host) {
        this.tag = tag;
        this.host = host;
        this.thread = thread;
    }

    /** Returns the owner of the calling code. */
    public static Owner current() {
        Owner task = CURRENT.get();
        return task != null ? task : new Owner(currentTag(), new WeakReference<>(Thread.currentThread()), null);
    }

    /** Returns the number by which the cluster identifies the owner of the calling code within its session. */
    public static long currentTag() {
        Owner task = CURRENT.get();
        return task != null ? task.tag : Thread.currentThread().threadId();
    }

    /** Runs a task in the calling thread, as an owner that holds nothing and ends with the task. */
    public static void runAsNew(Runnable task) {
        boolean _ = callAsNew(() -> {
            task.run();
            return true;
        });
    }

    /** Calls a function like {@link #runAsNew}. */
    public static <T extends @Nullable Object> T callAsNew(Supplier<T> function) {
        Owner own = new Owner(TASK_TAGS.incrementAndGet(), null, null);
        try {
            return own.call(function);
        } finally {
            own.hasReturned = true;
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
            return host == null ? hasReturned : host.hasEnded();
        }
        Thread known = thread.get();
        return known == null || !known.isAlive();
    }
}
