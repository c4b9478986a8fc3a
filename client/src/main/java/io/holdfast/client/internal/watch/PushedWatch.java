// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.watch;

import io.holdfast.client.internal.concurrent.Owner;
import io.holdfast.client.internal.concurrent.SerialTask;
import io.holdfast.client.lifecycle.Lifecycle;
import io.holdfast.client.watch.WatchHandle;
import io.holdfast.client.watch.WatchPosition;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes the batches of a watch to a sink, as far as it demands them. It uses a thread only while it does so. This
 * class is thread-safe.
 */
public final class PushedWatch implements WatchHandle, Flow.Subscription {
    private static final Logger LOG = LoggerFactory.getLogger(PushedWatch.class);

    /** Batches after which other watches get the thread. */
    private static final int TURN = 256;

    private final WatchDriver driver;
    private final WatchBuffer buffer;
    private final SerialTask task;
    private final Runnable onFinished;
    private final AtomicLong demand = new AtomicLong();

    /** Null after the last call, so that the sink can be collected. */
    private volatile @Nullable Sink sink;

    private volatile @Nullable RuntimeException misuse;
    private boolean hasBegun;

    /** The consumer of a watch. Its methods are called one at a time, and may block. */
    public interface Sink {
        /** Handles the start. This is the first call. */
        default void begun(PushedWatch watch) {}

        /** Handles a batch. An exception ends the watch. */
        void accept(ReceivedBatch batch);

        /**
         * Handles the end, unless the watch was closed. This is the last call.
         *
         * @param isDeletion whether the watch has ended because its object was deleted
         */
        void ended(Throwable error, boolean isDeletion);
    }

    PushedWatch(WatchDriver driver, Sink sink, Executor threads, Runnable onFinished) {
        this.driver = driver;
        this.buffer = driver.buffer;
        this.sink = sink;
        this.onFinished = onFinished;
        this.task = new SerialTask(threads, this::run);
    }

    void begin(long initialDemand) {
        demand.set(initialDemand);
        buffer.notifying(task::signal);
        task.signal();
    }

    private void run() {
        Sink target = sink;
        if (target == null) {
            return;
        }
        try {
            if (!hasBegun) {
                hasBegun = true;
                Owner.runApart(() -> target.begun(this));
            }
            deliver(target);
        } catch (Throwable e) {
            finish(e, false);
        }
    }

    private void deliver(Sink target) {
        for (int i = 0; i < TURN; i++) {
            RuntimeException wrong = misuse;
            if (wrong != null) {
                throw wrong;
            }
            ReceivedBatch batch = demand.get() > 0 ? buffer.poll(false) : null;
            if (batch == null) {
                WatchBuffer.End end = buffer.reachedEnd();
                if (end != null) {
                    finish(end.error().get(), end.isRegular());
                }
                return;
            }
            if (demand.get() != Long.MAX_VALUE) {
                demand.decrementAndGet();
            }
            Owner.runApart(() -> target.accept(batch));
            buffer.confirm(batch);
        }
        task.signal();
    }

    private void finish(Throwable error, boolean isDeletion) {
        Sink target = sink;
        driver.healing.end(error);
        close();
        try {
            if (target != null) {
                target.ended(error, isDeletion);
            }
        } catch (Throwable e) {
            LOG.warn("listener failed at the end of its watch", e);
        }
    }

    /** Asks the node to report its progress as soon as the watch has reached a revision. Does not block. */
    public void requestProgress(long revision) {
        driver.requestProgress(revision);
    }

    @Override
    public long revision() {
        return buffer.delivered();
    }

    @Override
    public void request(long n) {
        if (n <= 0) {
            misuse = new IllegalArgumentException("A subscriber must request a positive number (rule 3.9): " + n);
        } else {
            demand.accumulateAndGet(n, (before, more) -> before + more < 0 ? Long.MAX_VALUE : before + more);
        }
        if (sink != null) {
            task.signal();
        }
    }

    @Override
    public void cancel() {
        close();
    }

    @Override
    public WatchPosition position() {
        return driver.position();
    }

    @Override
    public Lifecycle lifecycle() {
        return driver.healing;
    }

    @Override
    public void close() {
        sink = null;
        driver.close();
        onFinished.run();
    }
}
