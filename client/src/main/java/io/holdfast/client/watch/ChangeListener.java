// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.watch;

import io.holdfast.client.errors.ClientClosedException;
import org.slf4j.LoggerFactory;

/** Receives the batches of a watch. Each call <i>happens-before</i> the next one. */
@FunctionalInterface
public interface ChangeListener<K, V> {
    /**
     * Handles a batch. An exception ends the watch before this batch, so that no change is skipped, and is passed to
     * {@link #onError}.
     */
    void onChanges(ChangeBatch<K, V> batch);

    /**
     * Handles the end of the watch, unless {@link WatchHandle#close} has ended it. No call follows. The default logs
     * the error, unless the client was closed.
     *
     * @param error an exception of {@link Changes} or of {@link #onChanges}; {@link
     *     io.holdfast.client.errors.ObjectDeletedException} after the watched object was deleted
     */
    default void onError(Throwable error) {
        if (!(error instanceof ClientClosedException)) {
            LoggerFactory.getLogger(ChangeListener.class).warn("watch ended; its listener gets no more changes", error);
        }
    }
}
