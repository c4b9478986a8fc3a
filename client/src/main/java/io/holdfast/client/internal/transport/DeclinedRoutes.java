// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.transport;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Routes that have declined plain frames within the last minute. Their streams begin with gRPC, so that a search needs
 * one connection for each attempt. Times are monotonic nanoseconds. Not thread-safe.
 */
final class DeclinedRoutes {
    static final long KEPT_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Map<Route, Long> declinedAt = new HashMap<>();

    void add(Route route, long now) {
        declinedAt.put(route, now);
    }

    boolean contains(Route route, long now) {
        declinedAt.values().removeIf(time -> now - time >= KEPT_NANOS);
        return declinedAt.containsKey(route);
    }
}
