// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.lock;

import io.holdfast.client.internal.concurrent.Timeouts;
import io.holdfast.protocol.v1.LockLease;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Lower bound of the end of a hold's lease, in the time of {@link System#nanoTime}. Each bound counts from the moment
 * before a command was sent, so it is never later than the end in the cluster. Safe for any thread.
 */
final class HoldLease {
    /** Longest time that counts, about 73 years, so that sums and differences do not overflow. */
    private static final long MAX_NANOS = Long.MAX_VALUE / 4;

    /** Ends that unanswered commands request. They apply at once if they are earlier than the confirmed one. */
    private final List<Long> requested = new ArrayList<>(0);

    private @Nullable Long confirmed;
    /** Revision of the reply that has confirmed the end. After a reconnect, older replies can arrive later. */
    private long revision;

    private volatile @Nullable Long end;

    /**
     * Returns the length of a lease in nanoseconds.
     *
     * @throws IllegalArgumentException if it is not positive
     */
    static long nanos(Duration lease) {
        if (lease.isNegative() || lease.isZero()) {
            throw new IllegalArgumentException("The lease must be positive, but is " + lease + ".");
        }
        return Timeouts.nanos(lease);
    }

    /** Records the lease of a grant whose command was sent at {@code sentAt}. */
    synchronized void granted(long atRevision, LockLease lease, long sentAt, long now) {
        // The grant was not in the future, even if the leader's clock was faster during a long wait.
        long grantedAt = sentAt + Math.min(lease.getWaitedNanos(), now - sentAt);
        confirm(atRevision, grantedAt + Math.min(lease.getLeftNanos(), MAX_NANOS));
        publish();
    }

    /** Records that a command for a new lease is about to be sent. Returns its end, for {@link #answered}. */
    synchronized long request(long nanos, long now) {
        long until = now + Math.min(nanos, MAX_NANOS);
        requested.add(until);
        publish();
        return until;
    }

    /** Records the result of a {@link #request}: the revision of its reply, or 0 if it has failed. */
    synchronized void answered(long until, long atRevision) {
        requested.remove(Long.valueOf(until));
        confirm(atRevision, until);
        publish();
    }

    private void confirm(long atRevision, long until) {
        if (atRevision > revision) {
            revision = atRevision;
            confirmed = until;
        }
    }

    private void publish() {
        Long earliest = confirmed;
        for (Long until : requested) {
            if (earliest == null || until - earliest < 0) {
                earliest = until;
            }
        }
        end = earliest;
    }

    /** Returns the rest of the lease; empty if there is no lease. */
    Optional<Duration> left(long now) {
        return Optional.ofNullable(end).map(until -> Duration.ofNanos(Math.max(0, until - now)));
    }

    /** Returns whether the cluster may have ended the lease. */
    boolean isOver(long now) {
        Long until = end;
        return until != null && until - now <= 0;
    }

    /** Returns whether the lease is over, and no command may still extend it. */
    synchronized boolean isAbandoned(long now) {
        return isOver(now) && requested.isEmpty();
    }
}
