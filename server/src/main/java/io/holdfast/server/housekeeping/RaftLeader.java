// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.housekeeping;

import io.holdfast.protocol.v1.Identity;
import io.holdfast.server.discovery.PeerDiscovery;
import io.holdfast.server.raft.LeadershipListener;
import io.holdfast.server.raft.PeerIds;
import io.holdfast.server.raft.RaftNode;
import io.holdfast.server.threads.NodeThreads;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements the leader that may resign with Ratis, the gateway, and connections to the other members.
 *
 * @param timeout time to wait for the report of another member
 */
record RaftLeader(RaftNode raft, PeerDiscovery peers, LeadershipListener gateway, Duration timeout)
        implements Resignation.Leader {
    private static final Logger LOG = LoggerFactory.getLogger(RaftLeader.class);

    @Override
    public long term() {
        long term = raft.info().getCurrentTerm();
        return raft.info().isLeader() && !raft.hasResigned() ? term : 0;
    }

    @Override
    public List<String> others() {
        return raft.peers().stream()
                .filter(peer -> !peer.getId().equals(raft.id()))
                .map(peer -> peer.getId().toString())
                .toList();
    }

    @Override
    public Optional<Resignation.Disk> diskOf(String voter) {
        return peers.identity(PeerIds.node(voter), timeout).flatMap(identity -> diskIn(identity, voter));
    }

    /** Returns empty for another incarnation, and for a node that does not measure its disk or has not started Raft. */
    static Optional<Resignation.Disk> diskIn(Identity identity, String voter) {
        String sender =
                PeerIds.of(identity.getNode(), identity.getIncarnation()).toString();
        if (!identity.hasSyncAgeMillis() || !sender.equals(voter)) {
            return Optional.empty();
        }
        return Optional.of(new Resignation.Disk(
                TimeUnit.MILLISECONDS.toNanos(identity.getSlowestDiskMillis()),
                TimeUnit.MILLISECONDS.toNanos(identity.getSyncAgeMillis())));
    }

    @Override
    public void resign(long term, long waitedNanos) {
        raft.resign(term);
        // Another thread, because both steps write lines, and the node's output may be on the same disk.
        Runnable notify = () -> {
            gateway.leadershipLost(term);
            LOG.warn(
                    "leader resigned, its disk makes no progress and a majority is healthy term={} millis={}",
                    term,
                    TimeUnit.NANOSECONDS.toMillis(waitedNanos));
        };
        NodeThreads.create("resigning-" + PeerIds.node(raft.id()), notify).start();
    }
}
