// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.access;

import io.holdfast.server.metrics.LimitMetrics;
import java.util.HashMap;
import java.util.Map;

/** Counts the uses of each address or user, up to a limit. Safe for any thread. */
public final class Quota {
    private final String name;
    private final int limit;
    private final LimitMetrics metrics;
    private final Map<String, Integer> used = new HashMap<>();

    /**
     * Creates a quota.
     *
     * @param name its key in the configuration
     * @param limit 0 for no limit
     */
    public Quota(String name, int limit, LimitMetrics metrics) {
        this.name = name;
        this.limit = limit;
        this.metrics = metrics;
        if (limit > 0) {
            metrics.watch(name, limit, this, Quota::mostUsed);
        }
    }

    private synchronized int mostUsed() {
        return used.values().stream().max(Integer::compare).orElse(0);
    }

    /** Counts a use even above the limit, and returns by how much the owner exceeds it. An empty owner has no limit. */
    public synchronized int take(String owner) {
        return limit == 0 || owner.isEmpty() ? 0 : Math.max(0, used.merge(owner, 1, Integer::sum) - limit);
    }

    /** Returns whether the owner could take that many further uses. */
    public synchronized boolean hasRoom(String owner, int further) {
        return limit == 0 || owner.isEmpty() || used.getOrDefault(owner, 0) + further <= limit;
    }

    /** Ends a use. */
    public synchronized void release(String owner) {
        used.computeIfPresent(owner, (key, count) -> count == 1 ? null : count - 1);
    }

    /** Counts a refusal, and returns its message. */
    public String refuse(String owner) {
        metrics.refused(name);
        return "'" + owner + "' has reached the limit of " + limit + " (" + name
                + "). Close unused clients, or raise the limit on all nodes.";
    }
}
