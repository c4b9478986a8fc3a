// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.lease;

import io.holdfast.server.access.UserShares;
import io.holdfast.server.metrics.LimitMetrics;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits the sessions of the cluster to {@code limits.sessions}. The leader refuses to open more. It counts the
 * sessions that are open, and those that are being opened by entries in the log. An existing session can always be
 * resumed. Above the limit, there is a reserve as in {@link UserShares}.
 */
public final class SessionLimit {
    static final String NAME = "limits.sessions";

    private final int limit;
    private final LongSupplier open;
    private final LimitMetrics metrics;
    private final AtomicInteger opening = new AtomicInteger();

    /** @param open returns the number of open sessions in the applied state */
    public SessionLimit(int limit, LongSupplier open, LimitMetrics metrics) {
        this.limit = limit;
        this.open = open;
        this.metrics = metrics;
        metrics.watch(NAME, limit, this, SessionLimit::used);
    }

    private double used() {
        return open.getAsLong();
    }

    /**
     * Counts a session that is being opened. Returns the refusal for the client if the limit is reached, else null.
     *
     * @param ofUser number of sessions of its user, including this one; 0 if it has no user
     */
    public @Nullable String begin(int ofUser) {
        long reserve = ofUser > 0 && ofUser <= UserShares.share(limit) ? UserShares.reserve(limit) : 0;
        int before = opening.getAndIncrement();
        if (open.getAsLong() + before < limit + reserve) {
            return null;
        }
        ended();
        metrics.refused(NAME);
        return "The cluster has reached its limit of " + limit + " open sessions (" + NAME
                + "). Close unused clients, or raise the limit on all nodes; then try again.";
    }

    /** Notes that a session that was being opened is open now, or will not be opened. */
    public void ended() {
        opening.updateAndGet(count -> Math.max(0, count - 1));
    }

    /**
     * Resets the number of sessions that are being opened, because their streams are ended and their clients try again.
     */
    public void clear() {
        opening.set(0);
    }
}
