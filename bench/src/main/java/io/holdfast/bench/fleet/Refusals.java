// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.fleet;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Addresses that have just refused a connection. No node sees such an attempt, so one counts for the whole fleet.
 * Otherwise the simulation would spend a fifth of a failover on them. Times are in milliseconds. Safe for any thread.
 */
final class Refusals {
    private static final long VALID = 100;

    private final Map<String, Long> refusedAt = new ConcurrentHashMap<>();

    void note(String address, long now) {
        refusedAt.put(address, now);
    }

    boolean contains(String address, long now) {
        Long at = refusedAt.get(address);
        return at != null && now - at < VALID;
    }
}
