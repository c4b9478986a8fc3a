// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the followers of this node while it leads: followers that do not respond, and followers that catch up after
 * they were sent a snapshot. Safe for any thread.
 */
final class FollowerTracker {
    private static final Logger LOG = LoggerFactory.getLogger(FollowerTracker.class);
    /** Time without a response after which no log is kept for a follower. */
    static final long LOST_MILLIS = 10_000;
    /**
     * Maximum distance to the end of the log at which a follower has caught up. From then on, {@link KeptLog} keeps
     * the entries that it needs.
     */
    private static final long NEAR = KeptLog.ENTRIES / 2;
    /**
     * Time after which a follower that does not respond is logged. Ratis reports a new follower at once, which needs no
     * message.
     */
    private static final long LOG_AFTER_NANOS = TimeUnit.SECONDS.toNanos(2);
    /** Time without a report from Ratis after which a follower responds again: Ratis repeats its reports. */
    private static final long REPORT_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final LongSupplier nanoTime;
    private final Map<String, CatchUp> catchingUp = new ConcurrentHashMap<>();
    private final Map<String, Silence> silent = new ConcurrentHashMap<>();

    /**
     * Follower that was sent a snapshot, with the index of that snapshot, the last entry that the follower is known to
     * have, and the time since its last response.
     */
    private record CatchUp(long snapshot, LongSupplier matchIndex, LongSupplier silentMillis) {}

    /**
     * Follower that does not respond, with the times of the first and of the last report by Ratis, and whether this was
     * logged.
     */
    private record Silence(long since, long last, boolean logged) {}

    FollowerTracker(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Notes that the snapshot with an index is being sent to a follower. */
    void sending(String peer, long snapshot, LongSupplier matchIndex, LongSupplier silentMillis) {
        LOG.info("sending snapshot follower={}", peer);
        catchingUp.put(peer, new CatchUp(snapshot, matchIndex, silentMillis));
    }

    /**
     * Returns whether a follower that was sent a snapshot needs the log behind it. The answer is that of the last
     * {@link #tick}.
     */
    boolean needLog() {
        return !catchingUp.isEmpty();
    }

    /** Notes that Ratis reports a follower as not responding. */
    void notResponding(String peer) {
        long now = nanoTime.getAsLong();
        silent.compute(peer, (name, before) -> {
            if (before == null) {
                return new Silence(now, now, false);
            }
            boolean log = now - before.since() >= LOG_AFTER_NANOS;
            if (log && !before.logged()) {
                LOG.warn("follower does not respond follower={}", peer);
            }
            return new Silence(before.since(), now, log);
        });
    }

    /**
     * Updates the followers. Housekeeping calls this method periodically.
     *
     * @param last the index of the last entry of the log
     */
    void tick(long last) {
        catchingUp.forEach((peer, node) -> {
            long match = node.matchIndex().getAsLong();
            // After large entries, a follower can be near and still need the snapshot.
            if (match >= node.snapshot() && last - match <= NEAR) {
                catchingUp.remove(peer, node);
                LOG.info("follower caught up follower={}", peer);
            } else if (node.silentMillis().getAsLong() > LOST_MILLIS) {
                catchingUp.remove(peer, node);
                LOG.info("follower lost while catching up follower={}", peer);
            }
        });
        silent.forEach((peer, silence) -> {
            boolean over = nanoTime.getAsLong() - silence.last() > REPORT_INTERVAL_NANOS;
            if (over && silent.remove(peer, silence) && silence.logged()) {
                LOG.info("follower responds again, or is no member any more follower={}", peer);
            }
        });
    }
}
