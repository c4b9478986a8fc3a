// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.watch;

import io.holdfast.client.errors.ObjectDeletedException;
import io.holdfast.client.errors.ServerFaultException;
import io.holdfast.protocol.v1.EventBatch;
import io.holdfast.protocol.v1.WatchEvent;
import io.holdfast.protocol.v1.WatchResponse;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The position of a watch, and the batches between its current call and its consumer.
 *
 * <p>Only the current source adds batches, and each source starts after the last batch that was added. So no batch is
 * lost or repeated when the watch moves to another node. This class is thread-safe.
 */
final class WatchBuffer {
    /** Size from which the source receives no further message. */
    static final int MOST_BYTES = 256 << 10;

    /** Estimated size of the objects of a parsed event, so that small events fill the buffer too. */
    private static final int EVENT_BYTES = 128;

    private final WatchSpec spec;
    private final Consumer<End> onEnd;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Deque<ReceivedBatch> batches = new ArrayDeque<>(2);
    private volatile Runnable consumer = () -> {};
    private volatile long delivered;
    private long received;
    private long bytes;
    private boolean isInHand;
    private boolean isDropped;
    private @Nullable Source source;
    private boolean isStalled;
    private @Nullable End end;

    /** A call that receives messages. */
    interface Source {
        /** Receives one more message. Does not block. */
        void requestMessage();
    }

    /**
     * The end of a watch.
     *
     * @param isRegular whether the watch was closed, or its object was deleted
     */
    record End(Supplier<RuntimeException> error, boolean isRegular) {}

    /** @param onEnd runs once, when the buffer needs no further batch; must not block */
    WatchBuffer(WatchSpec spec, long after, Consumer<End> onEnd) {
        this.spec = spec;
        this.onEnd = onEnd;
        this.received = after;
        this.delivered = after;
    }

    // ---- the source ---------------------------------------------------------------------------------

    /** Replaces the source, and returns the revision after which the new one must start. */
    long attach(Source next) {
        lock.lock();
        try {
            source = next;
            isStalled = false;
            return received;
        } finally {
            lock.unlock();
        }
    }

    /** Lets the source receive its next message, now or as soon as there is room. */
    @SuppressWarnings("ReferenceEquality") // only the current source counts
    void requestMessage(Source from) {
        lock.lock();
        try {
            if (from != source || end != null) {
                return;
            }
            isStalled = bytes >= MOST_BYTES;
            if (isStalled) {
                return;
            }
        } finally {
            lock.unlock();
        }
        from.requestMessage();
    }

    /** Returns whether the source waits for the consumer. */
    boolean isStalled() {
        lock.lock();
        try {
            return isStalled;
        } finally {
            lock.unlock();
        }
    }

    /** Adds a complete response. Ignores it if its source was replaced. */
    @SuppressWarnings("ReferenceEquality") // only the current source counts
    void add(Source from, WatchResponse response, OptionalLong currentAt) {
        End last;
        boolean hasNews;
        lock.lock();
        try {
            if (from != source || end != null) {
                return;
            }
            last = append(response, currentAt);
            end = last;
            hasNews = last != null || !batches.isEmpty();
            if (hasNews) {
                changed.signalAll();
            } else if (!isInHand) {
                delivered = received;
            }
        } finally {
            lock.unlock();
        }
        if (last != null) {
            onEnd.accept(last);
        }
        if (hasNews) {
            consumer.run();
        }
    }

    /** Returns the end of the watch if the response causes it. */
    private @Nullable End append(WatchResponse response, OptionalLong currentAt) {
        for (int i = 0; i < response.getBatchesCount(); i++) {
            EventBatch batch = response.getBatches(i);
            List<WatchEvent> events = batch.getEventsList();
            if (events.isEmpty() || events.get(0).getRevision() <= received) {
                return outOfOrder(events.isEmpty() ? 0 : events.get(0).getRevision());
            }
            long revision = events.get(events.size() - 1).getRevision();
            int size = batch.getSerializedSize() + events.size() * EVENT_BYTES;
            boolean isLast = i == response.getBatchesCount() - 1;
            batches.add(new ReceivedBatch(events, revision, size, isLast ? currentAt : OptionalLong.empty()));
            bytes += size;
            received = revision;
            if (deletesTheObject(events)) {
                return new End(this::deleted, true);
            }
        }
        if (response.getThrough() < received) {
            return outOfOrder(response.getThrough());
        }
        if (spec.reportsProgress() && (response.getThrough() > received || response.getBatchesCount() == 0)) {
            appendProgress(response.getThrough(), currentAt);
        }
        received = response.getThrough();
        return null;
    }

    /** Replaces progress that was not delivered, so that progress cannot fill the buffer. */
    private void appendProgress(long revision, OptionalLong currentAt) {
        if (!batches.isEmpty() && batches.getLast().events().isEmpty()) {
            batches.removeLast();
        }
        batches.add(new ReceivedBatch(List.of(), revision, 0, currentAt));
    }

    private boolean deletesTheObject(List<WatchEvent> events) {
        for (int i = 0; i < events.size(); i++) {
            if (events.get(i).hasDeleted() && events.get(i).getObject() == spec.object()) {
                return true;
            }
        }
        return false;
    }

    private RuntimeException deleted() {
        return new ObjectDeletedException(
                "The watched object " + spec + " was deleted. To follow the name, open it and watch it again.");
    }

    private End outOfOrder(long revision) {
        String message = "A node sent the revision " + revision + " to the watch of " + spec + ", which was already at "
                + received + ". The watch has ended, because it may have missed changes. Please report this.";
        return new End(() -> new ServerFaultException(message), false);
    }

    /**
     * Ends the watch. The first end counts, unless a later one drops batches.
     *
     * @param dropsBatches whether the consumer gets the end at once, instead of after the batches
     */
    void end(End reason, boolean dropsBatches) {
        boolean isFirst;
        lock.lock();
        try {
            isFirst = end == null;
            if (isFirst || (dropsBatches && !batches.isEmpty())) {
                end = reason;
            }
            if (dropsBatches && !batches.isEmpty()) {
                batches.clear();
                isDropped = true;
            }
            changed.signalAll();
        } finally {
            lock.unlock();
        }
        if (isFirst) {
            onEnd.accept(reason);
        }
        consumer.run();
    }

    /** Ends the watch for its consumer. */
    void close() {
        end(new End(() -> new IllegalStateException("The watch of " + spec + " is closed."), true), true);
    }

    // ---- the consumer -------------------------------------------------------------------------------

    /** Sets the task that runs when there is a batch or the end. It must not block. */
    void notifying(Runnable task) {
        consumer = task;
    }

    /** Returns the revision up to which the consumer has all events. */
    long delivered() {
        return delivered;
    }

    /**
     * Waits until there is a batch, or the watch has ended.
     *
     * @return the remaining time in nanoseconds; not positive after a timeout
     */
    long await(long nanos) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            long left = nanos;
            while (batches.isEmpty() && end == null && left > 0) {
                left = changed.awaitNanos(left);
            }
            return left;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Removes the next batch, or returns null if there is none.
     *
     * @param isDelivered false if the batch counts as delivered only after {@link #confirm}
     */
    @Nullable
    ReceivedBatch poll(boolean isDelivered) {
        ReceivedBatch batch;
        Source resumed = null;
        lock.lock();
        try {
            batch = batches.poll();
            if (batch == null) {
                return null;
            }
            bytes -= batch.bytes();
            isInHand = true;
            if (isDelivered) {
                confirm(batch);
            }
            if (isStalled && bytes < MOST_BYTES) {
                isStalled = false;
                resumed = source;
            }
        } finally {
            lock.unlock();
        }
        if (resumed != null) {
            resumed.requestMessage();
        }
        return batch;
    }

    /** Records that the consumer has handled the last batch that it has removed. */
    void confirm(ReceivedBatch batch) {
        lock.lock();
        try {
            isInHand = false;
            delivered = batches.isEmpty() && !isDropped ? received : batch.revision();
        } finally {
            lock.unlock();
        }
    }

    /** Returns the end of the watch if no batch is before it, and otherwise null. */
    @Nullable
    End reachedEnd() {
        lock.lock();
        try {
            return batches.isEmpty() ? end : null;
        } finally {
            lock.unlock();
        }
    }
}
