// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.dict;

import io.holdfast.client.errors.ClientClosedException;
import org.slf4j.LoggerFactory;

/**
 * Receives the changes of a {@link CachedDict} in their order, after the cache has applied them.
 *
 * <p>The calls are made one at a time, on threads that the client has for watches. A listener may block, and may use
 * the cache and the client. It delays neither the cache nor other listeners. If it falls about 4 MiB of changes behind,
 * it receives one change for each key instead, with the cause {@link EntryChange.Cause#RELOADED}.
 */
@FunctionalInterface
public interface CacheListener<K, V> {
    /** Handles the change of an entry. An exception is logged, and the listener gets the next change. */
    void onChange(EntryChange<K, V> change);

    /**
     * Handles the end of the cache, unless {@link CachedDict#close} has ended it. No call follows. The default logs the
     * error, unless the client was closed.
     */
    default void onError(RuntimeException error) {
        if (!(error instanceof ClientClosedException)) {
            LoggerFactory.getLogger(CacheListener.class).warn("cache ended; its listener gets no more changes", error);
        }
    }
}
