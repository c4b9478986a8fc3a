// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.watch;

import java.time.Duration;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/**
 * A watch from which the program takes the batches. Each batch is returned once, also if several threads take them.
 * After an error, each call throws the exception that has ended the watch; see {@link Changes}.
 */
public interface Watch<K, V> extends WatchHandle, Iterable<ChangeBatch<K, V>> {
    /**
     * Returns the next batch, and waits for it if necessary.
     *
     * @throws io.holdfast.client.errors.ObjectDeletedException after the batch in which the watched object was deleted
     * @throws IllegalStateException if the watch is closed, also during the wait
     * @throws InterruptedException if the thread is interrupted; no batch is lost
     */
    ChangeBatch<K, V> take() throws InterruptedException;

    /** Returns the next batch like {@link #take}, or null if none arrives within the timeout. */
    @Nullable
    ChangeBatch<K, V> poll(Duration timeout) throws InterruptedException;

    /**
     * Returns an iterator that takes the batches, for one thread. Its {@code hasNext} takes the next batch, and
     * returns false when the watch is closed or the watched object was deleted. If the thread is interrupted, it throws
     * {@link java.util.concurrent.CancellationException} and keeps the interrupt status.
     */
    @Override
    Iterator<ChangeBatch<K, V>> iterator();
}
