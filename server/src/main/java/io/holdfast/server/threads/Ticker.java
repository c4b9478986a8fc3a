// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.threads;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Thread that repeats a task. The task chooses each pause, so that an idle node rarely wakes the thread. */
public final class Ticker implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Ticker.class);

    /** Pause between two runs while work is urgent. */
    public static final long SHORT_MILLIS = 10;

    private final LongSupplier task;
    private final Thread thread;
    private volatile boolean shortened;
    private volatile boolean closed;

    /** @param task returns the milliseconds until its next run */
    public Ticker(String name, LongSupplier task) {
        this.task = task;
        this.thread = NodeThreads.create(name, this::run);
    }

    public void start() {
        thread.start();
    }

    private void run() {
        while (!closed) {
            shortened = false; // before the task: it may miss an event that happens while it runs
            pause(tick());
        }
    }

    private long tick() {
        try {
            return task.getAsLong();
        } catch (RuntimeException e) {
            LOG.error("periodic task failed; will retry", e);
            return SHORT_MILLIS;
        }
    }

    private void pause(long millis) {
        long began = System.nanoTime();
        while (!closed) {
            long nanos = TimeUnit.MILLISECONDS.toNanos(shortened ? Math.min(millis, SHORT_MILLIS) : millis);
            long left = nanos - (System.nanoTime() - began);
            if (left <= 0) {
                return;
            }
            LockSupport.parkNanos(this, left);
        }
    }

    /** Limits the current or next pause to {@value #SHORT_MILLIS} ms. Any thread may call this method. */
    public void shortenPause() {
        if (!shortened) {
            shortened = true;
            LockSupport.unpark(thread);
        }
    }

    @Override
    public void close() {
        closed = true;
        thread.interrupt();
    }
}
