// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.housekeeping;

import io.holdfast.server.raft.Stalls;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Makes a leader resign if it waits for its disk while a majority has far faster disks. Its heartbeats need no disk, so
 * the followers would never replace it. If all disks are slow, another leader would be no better, and this one stays.
 */
final class Resignation {
    private final long limitNanos;
    private final Stalls stalls;
    private final Leader leader;

    /**
     * Report of a voter about its disk.
     *
     * @param slowestNanos duration of its slowest recent operation
     * @param syncAgeNanos time since its last finished sync began
     */
    record Disk(long slowestNanos, long syncAgeNanos) {
        /** An idle disk has no slow operation even if it hangs, so it must have synced during the leader's wait. */
        boolean isHealthy(long waitedNanos) {
            return slowestNanos <= waitedNanos / Stalls.SYNCS_OF_AN_OPERATION && syncAgeNanos < waitedNanos;
        }
    }

    /** Interface to this node as a leader, and to the other voters. No method may need the disk or a lock of Ratis. */
    interface Leader {
        /** Returns the term in which this node leads and has not resigned; 0 if there is none. */
        long term();

        /** Returns the peer ids of all other voters. */
        List<String> others();

        /** Requests the report of a voter; empty if it sends none. */
        Optional<Disk> diskOf(String voter);

        /** Stops the heartbeats of that term, and ends the streams of the clients. */
        void resign(long term, long waitedNanos);
    }

    Resignation(Duration electionMax, Stalls stalls, Leader leader) {
        this.limitNanos = electionMax.toNanos();
        this.stalls = stalls;
        this.leader = leader;
    }

    /** Resigns if that is due. One thread calls this method periodically. It may wait for other nodes. */
    void check() {
        long term = leader.term();
        long waited = stalls.blockedNanos();
        // Checks the disk again: it may have continued meanwhile, for example after a pause of the process.
        if (term > 0 && waited >= limitNanos && hasHealthyMajority(waited) && stalls.blockedNanos() >= waited) {
            leader.resign(term, waited);
        }
    }

    private boolean hasHealthyMajority(long waited) {
        List<String> others = leader.others();
        int majority = (others.size() + 1) / 2 + 1;
        int needed = Math.max(1, stalls.canReplicate() ? majority - 1 : majority);
        for (int i = 0; needed > 0 && needed <= others.size() - i; i++) {
            Optional<Disk> disk = leader.diskOf(others.get(i));
            if (disk.isPresent() && disk.get().isHealthy(waited)) {
                needed--;
            }
        }
        return needed == 0;
    }
}
