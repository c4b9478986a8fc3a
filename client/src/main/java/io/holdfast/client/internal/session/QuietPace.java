// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import io.holdfast.client.internal.transport.ConnectProgress;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Slows down the search of a <em>quiet</em> session, which was not used since its last rest. After a failover, a fleet
 * of them would otherwise delay the election and the active clients. All times are in nanoseconds. This class belongs
 * to the session thread and is not thread-safe.
 */
final class QuietPace {
    /** Upper bound for a pause. A client tries at least once a second, as it does while the cluster is down. */
    private static final long MOST_PAUSE = 1_000_000_000;

    private final SessionKeeper keeper;

    QuietPace(SessionKeeper keeper) {
        this.keeper = keeper;
    }

    boolean isQuiet() {
        Lease lease = keeper.current().lease();
        return lease != null && lease.isQuiet() && !keeper.isClosing();
    }

    /** Returns the remaining time of the rest; not positive if there is none. No grace period begins during a rest. */
    long restLeft(long now) {
        Lease lease = keeper.current().lease();
        return lease != null && isQuiet() ? lease.restEnd() - now : 0;
    }

    /** Returns the pause after a node that knows no leader; 0 for the usual one. */
    long pauseForElection() {
        return hasTime() ? ThreadLocalRandom.current().nextLong(MOST_PAUSE / 2, MOST_PAUSE) : 0;
    }

    /**
     * Returns the time limit of an attempt; 0 for the usual one. A node that has accepted the TCP connection may have a
     * whole fleet to answer, but the one at the last address is more likely frozen.
     */
    long patience(Connection attempt) {
        boolean isPatient = hasTime()
                && attempt.progress().step().compareTo(ConnectProgress.Step.HANDSHAKE) >= 0
                && !attempt.route().equals(keeper.routes().session());
        return isPatient ? keeper.timers().ttl() / 3 : 0;
    }

    /** Returns whether the session has missed its grace period, so that only its TTL is left to meet. */
    private boolean hasTime() {
        return isQuiet() && keeper.current().state() == SessionState.SUSPENDED;
    }
}
