// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.api;

import io.holdfast.server.metrics.LimitMetrics;
import java.util.HashMap;
import java.util.Map;

/**
 * Bounds the memory of large requests or of large answers. The limit of connections bounds the small ones, so releases
 * and keep-alives are never refused here. A reserve serves users that have little, as in {@link UserShares}. Safe for
 * any thread.
 */
final class BytePool {
    private static final int SMALL_BYTES = 2 << 10;

    private final String name;
    private final long limit;
    private final LimitMetrics metrics;
    private final Map<Long, Long> ofUsers = new HashMap<>();
    private long used;

    BytePool(String name, long limit, LimitMetrics metrics) {
        this.name = name;
        this.limit = limit;
        this.metrics = metrics;
    }

    /** Memory of one message. One thread at a time uses it. */
    final class Share {
        private final long user;
        private long counted;

        private Share(long user) {
            this.user = user;
        }

        /** Sets the size. Throws {@link ApiError} if it grows while other messages fill the pool. */
        void resize(long bytes) {
            long next = bytes <= SMALL_BYTES ? 0 : bytes;
            if (next != counted) {
                replace(user, counted, next);
                counted = next;
            }
        }
    }

    Share share(long user) {
        return new Share(user);
    }

    private synchronized void replace(long user, long before, long after) {
        long others = ofUsers.getOrDefault(user, 0L) - before;
        if (after > before && used - before >= (others < limit / 16 ? limit + limit / 2 : limit)) {
            metrics.refused(name);
            throw ApiError.exhausted(
                    "This node holds " + used + " bytes for HTTP callers (" + name + "). Try again later.");
        }
        used += after - before;
        ofUsers.put(user, others + after);
        ofUsers.remove(user, 0L);
    }
}
