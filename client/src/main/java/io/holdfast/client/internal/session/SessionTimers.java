// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import io.holdfast.protocol.v1.Notice;
import io.holdfast.protocol.v1.Welcome;
import java.util.concurrent.TimeUnit;

/**
 * The times after which a client acts, from the values that the leader reports. They never affect the {@link Lease}, so
 * a wrong timer costs time, but not safety. All values are in nanoseconds.
 *
 * @param grace the grace period of the session; at most its TTL
 * @param confirm the time that the leader has recently needed to answer a keep-alive
 */
record SessionTimers(long ttl, long grace, long confirm) {
    /** Timers before the first {@code Welcome}. */
    static final SessionTimers DEFAULT = new SessionTimers(nanos(10_000), nanos(2_000), 0);

    private static final long MOST_INTERVAL = nanos(500);
    private static final long MOST_SILENCE = nanos(1_200);

    static SessionTimers of(Welcome welcome) {
        return new SessionTimers(
                nanos(welcome.getTtlMillis()), nanos(Math.min(welcome.getGraceMillis(), welcome.getTtlMillis())), 0);
    }

    /** Applies a notice. The bound leaves the client time to find another leader before its TTL ends. */
    SessionTimers with(Notice notice) {
        return new SessionTimers(
                ttl, grace, Math.min(ttl / 5, nanos(Integer.toUnsignedLong(notice.getConfirmMillis()))));
    }

    private static long nanos(long millis) {
        return TimeUnit.MILLISECONDS.toNanos(millis);
    }

    /** Returns the interval between keep-alives. */
    long interval() {
        return Math.max(1, Math.min(MOST_INTERVAL, grace / 4));
    }

    /** Returns the time without any message after which the answer to a keep-alive is overdue. */
    long suspicious() {
        return interval() * 7 / 5 + confirm;
    }

    /** Returns the time without any message after which a node is considered unavailable. */
    long silence() {
        return Math.max(1, Math.min(MOST_SILENCE, grace / 5 * 3)) + 2 * confirm;
    }

    /** Returns the time without any bytes after which the session's connection has failed. */
    long dropped() {
        return grace / 4 * 3 + confirm;
    }
}
