// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.dict;

import java.time.Duration;

/**
 * Options of a {@link CachedDict}.
 *
 * @param maxBytes the maximum size of the cache; positive. An entry counts with its encoded key and value, and 256
 *     bytes
 * @param timeout how long a read waits for a write of this client, and {@link CachedDict#sync} for all writes; not
 *     negative
 */
public record CacheOptions(long maxBytes, Duration timeout) {
    /** Options of a cache with at most 64 MiB and a timeout of 10 s. */
    public static final CacheOptions DEFAULT = new CacheOptions(64 << 20, Duration.ofSeconds(10));

    /**
     * Checks the options.
     *
     * @throws IllegalArgumentException if the size is not positive, or the timeout is negative
     */
    public CacheOptions {
        if (maxBytes <= 0) {
            throw new IllegalArgumentException("maxBytes is not positive: " + maxBytes);
        }
        if (timeout.isNegative()) {
            throw new IllegalArgumentException("timeout is negative: " + timeout);
        }
    }

    /** Returns these options with another maximum size in bytes. */
    public CacheOptions maxBytes(long bytes) {
        return new CacheOptions(bytes, timeout);
    }

    /** Returns these options with another timeout. */
    public CacheOptions timeout(Duration time) {
        return new CacheOptions(maxBytes, time);
    }
}
