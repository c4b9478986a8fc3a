// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * Computes the delay before the next attempt to find the leader. The delay is short at first, because a failover is
 * usually short. It grows, to protect an unavailable cluster from many attempts, and is randomized, so that clients do
 * not reconnect simultaneously. This class belongs to the session thread and is not thread-safe.
 */
final class Backoff {
    private static final long FIRST_MILLIS = 20;
    private static final long MOST_MILLIS = 200;
    /** Number of consecutive failures (about 15 s) after which the cluster is considered down. */
    private static final int MANY = 100;

    private static final long MOST_MILLIS_WHEN_DOWN = 1_000;
    /** Number of consecutive hints that are followed without a delay. A longer chain is probably a cycle. */
    private static final int HINTS_AT_ONCE = 2;

    /** Minimum age of a connection after which the client reconnects without a delay. */
    private static final long GOOD_CONNECTION_NANOS = TimeUnit.SECONDS.toNanos(1);

    private int failures;
    private int hints;

    /** Returns the delay after a failed attempt in milliseconds. */
    long afterFailure() {
        hints = 0;
        long most = failures >= MANY ? MOST_MILLIS_WHEN_DOWN : MOST_MILLIS;
        long base = Math.min(most, FIRST_MILLIS << Math.min(failures / 2, 10));
        failures++;
        return base / 2 + ThreadLocalRandom.current().nextLong(base / 2 + 1);
    }

    /** Returns the delay before following a hint in milliseconds. */
    long afterHint() {
        return hints++ < HINTS_AT_ONCE ? 0 : afterFailure();
    }

    /** Forgets the earlier failures if a connection has lasted for some time. Returns whether it has. */
    boolean resetIfLasted(long ageNanos) {
        boolean hasLasted = ageNanos > GOOD_CONNECTION_NANOS;
        if (hasLasted) {
            reset();
        }
        return hasLasted;
    }

    int failures() {
        return failures;
    }

    void reset() {
        failures = 0;
        hints = 0;
    }
}
