// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.admission;

import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.server.access.TokenBucket;
import org.jspecify.annotations.Nullable;

/**
 * Limits the requests of one session to {@code limits.requests-per-second}, with a burst of one second. A refused
 * command still needs a place in the log. So the node stops reading from a client that sends ten times the limit.
 *
 * <p>Safe for any thread. All times are by {@link System#nanoTime}.
 */
public final class RequestRate {
    static final String NAME = "limits.requests-per-second";
    private static final int FLOOD_FACTOR = 10;

    private final int limit;
    private final TokenBucket allowed;
    private final TokenBucket read;

    public RequestRate(int limit, long now) {
        this.limit = limit;
        this.allowed = new TokenBucket(limit, limit, now);
        this.read = new TokenBucket(
                (double) FLOOD_FACTOR * limit, Math.max(FLOOD_FACTOR * limit, Limits.COMMANDS_PER_SESSION), now);
    }

    /**
     * Counts a request. Returns its refusal; null if it is within the limit.
     *
     * @param isExempt whether the request must not be refused, because it frees something
     */
    public @Nullable Refusal count(boolean isExempt, long now) {
        read.take(now);
        return isExempt || allowed.tryTake(now)
                ? null
                : Refusal.newBuilder()
                        .setCode(RefusalCode.RESOURCE_EXHAUSTED)
                        .setBound(NAME)
                        .setDetail("The session sends more than " + limit + " requests a second (" + NAME
                                + "). Send fewer, or raise the limit on all nodes.")
                        .build();
    }

    /** Allows a whole burst again. */
    public void refill() {
        allowed.refill();
    }

    /** Returns whether the node may read another frame of the client. */
    public boolean mayRead(long now) {
        return read.hasToken(now);
    }
}
