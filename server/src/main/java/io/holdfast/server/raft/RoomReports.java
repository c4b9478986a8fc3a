// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.apache.ratis.protocol.RaftPeerId;

/**
 * Reports of followers that their disks are not low. They are part of the replies to the leader's probes, so they cost
 * no call. Followers of earlier releases send none. Safe for any thread.
 */
public final class RoomReports {
    /** Time for which a report counts. The leader probes each follower every two seconds. */
    static final long VALID_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final LongSupplier nanoTime;
    private final Map<RaftPeerId, Long> reportedAt = new ConcurrentHashMap<>();
    private volatile BooleanSupplier ownRoom = () -> false;
    private volatile Runnable onLoss = () -> {};

    RoomReports(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /**
     * Begins the reports of this node. Neither argument may block, because the transport calls them.
     *
     * @param ownRoom returns whether the disk of this node has room
     * @param onLoss runs on the leader when a follower that had room reports none, or fails to reply
     */
    public void attach(BooleanSupplier ownRoom, Runnable onLoss) {
        this.onLoss = onLoss;
        this.ownRoom = ownRoom;
    }

    boolean hasOwnRoom() {
        return ownRoom.getAsBoolean();
    }

    void reported(RaftPeerId follower, boolean hasRoom) {
        if (hasRoom) {
            reportedAt.put(follower, nanoTime.getAsLong());
        } else if (reportedAt.remove(follower) != null) {
            onLoss.run();
        }
    }

    /** Returns whether each of these followers has a valid report. */
    boolean haveRoom(List<RaftPeerId> followers) {
        long now = nanoTime.getAsLong();
        return followers.stream().map(reportedAt::get).allMatch(at -> at != null && now - at <= VALID_NANOS);
    }
}
