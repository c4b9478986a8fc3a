// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.watch;

import io.holdfast.client.internal.concurrent.Timeouts;
import io.holdfast.client.lifecycle.Lifecycle;
import io.holdfast.client.watch.ChangeBatch;
import io.holdfast.client.watch.Watch;
import io.holdfast.client.watch.WatchPosition;
import java.time.Duration;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A watch from whose buffer the threads of the program take the batches. */
final class PulledWatch<K, V> implements Watch<K, V> {
    private final WatchDriver driver;
    private final WatchBuffer buffer;
    private final Function<ReceivedBatch, ChangeBatch<K, V>> typed;

    PulledWatch(WatchDriver driver, Function<ReceivedBatch, ChangeBatch<K, V>> typed) {
        this.driver = driver;
        this.buffer = driver.buffer;
        this.typed = typed;
    }

    @Override
    public ChangeBatch<K, V> take() throws InterruptedException {
        ChangeBatch<K, V> batch = null;
        while (batch == null) {
            batch = poll(Long.MAX_VALUE);
        }
        return batch;
    }

    @Override
    public @Nullable ChangeBatch<K, V> poll(Duration timeout) throws InterruptedException {
        return poll(Timeouts.nanos(timeout));
    }

    private @Nullable ChangeBatch<K, V> poll(long nanos) throws InterruptedException {
        long left = nanos;
        do {
            left = buffer.await(left);
            ReceivedBatch batch = buffer.poll(true);
            if (batch != null) {
                return typed.apply(batch);
            }
            WatchBuffer.End end = buffer.reachedEnd();
            if (end != null) {
                throw end.error().get();
            }
        } while (left > 0);
        return null;
    }

    @Override
    public Iterator<ChangeBatch<K, V>> iterator() {
        return new Batches();
    }

    /** Takes a batch in {@code hasNext}, so that {@code next} has one even if another thread closes the watch. */
    private final class Batches implements Iterator<ChangeBatch<K, V>> {
        private @Nullable ChangeBatch<K, V> next;

        @Override
        public boolean hasNext() {
            try {
                if (next == null) {
                    next = take();
                }
                return true;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CancellationException("Interrupted while waiting for changes. The watch continues.");
            } catch (RuntimeException e) {
                WatchBuffer.End end = buffer.reachedEnd();
                if (end != null && end.isRegular()) {
                    return false;
                }
                throw e;
            }
        }

        @Override
        public ChangeBatch<K, V> next() {
            ChangeBatch<K, V> batch = hasNext() ? next : null;
            if (batch == null) {
                throw new NoSuchElementException("The watch has ended");
            }
            next = null;
            return batch;
        }
    }

    @Override
    public long revision() {
        return buffer.delivered();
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
        driver.close();
    }
}
