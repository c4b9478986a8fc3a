// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.housekeeping;

import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.discovery.PeerDiscovery;
import io.holdfast.server.raft.LeadershipListener;
import io.holdfast.server.raft.RaftNode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the periodic tasks that must continue while the disk hangs. They do not even write to the node's output. */
public final class StallWatch {
    private static final Logger LOG = LoggerFactory.getLogger(StallWatch.class);
    private static final long TICK_MILLIS = 100;

    private final RaftNode raft;
    private final Resignation resignation;
    private final Runnable updateHealth;
    private boolean wasStalled;

    /** @param updateHealth publishes whether the node is ready; it must not access the disk */
    public StallWatch(
            NodeConfig config, RaftNode raft, PeerDiscovery peers, LeadershipListener gateway, Runnable updateHealth) {
        this.raft = raft;
        this.resignation = new Resignation(
                config.raft().electionMax(),
                raft.stalls(),
                new RaftLeader(raft, peers, gateway, config.raft().electionMin()));
        this.updateHealth = updateHealth;
    }

    /** Returns the milliseconds until the next call. */
    long tick() {
        raft.noteProgress();
        resignation.check();
        updateHealth.run();
        return TICK_MILLIS;
    }

    /** Logs the beginning and the end of a stall. Another thread than that of {@link #tick} calls this method. */
    void logChange() {
        String reason = raft.stalls().reason();
        if (!reason.isEmpty() && !wasStalled) {
            LOG.warn("node not ready reason={}", reason);
        } else if (reason.isEmpty() && wasStalled) {
            LOG.info("disk makes progress again");
        }
        wasStalled = !reason.isEmpty();
    }
}
