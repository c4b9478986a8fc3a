// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.housekeeping;

import io.holdfast.server.gateway.Gateway;
import io.holdfast.server.gateway.log.LeaderTerm;
import io.holdfast.server.raft.FatalErrorHandler;
import io.holdfast.server.raft.RaftNode;
import io.holdfast.statemachine.Kernel;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Stops the node if Ratis has closed itself, or if a snapshot is not installed in time. Also ends the term of the
 * gateway if Ratis does not lead any more.
 */
public final class Watchdog {
    /**
     * Maximum time without a state. A node has none while it installs and opens a snapshot, which takes seconds at
     * most.
     */
    private static final long INSTALL_NANOS = TimeUnit.MINUTES.toNanos(2);

    private final RaftNode raft;
    private final Gateway gateway;
    private final Supplier<String> whyNoMember;
    private final Supplier<String> otherCluster;
    private final FatalErrorHandler fatalErrors;
    private long hadStateAt = System.nanoTime();

    /**
     * Creates the watchdog of a node.
     *
     * @param whyNoMember asks the other nodes why this node is not a member any more; returns empty if they know no
     *     reason
     * @param otherCluster asks the other nodes only whether they belong to another cluster
     */
    public Watchdog(
            RaftNode raft,
            Gateway gateway,
            Supplier<String> whyNoMember,
            Supplier<String> otherCluster,
            FatalErrorHandler fatalErrors) {
        this.raft = raft;
        this.gateway = gateway;
        this.whyNoMember = whyNoMember;
        this.otherCluster = otherCluster;
        this.fatalErrors = fatalErrors;
    }

    void check() {
        if (!raft.isAlive()) {
            // Ratis also closes itself if the leader reports that this node is not a member. The other nodes know the
            // reason.
            String reason = whyNoMember.get();
            fatalErrors.stop(reason.isEmpty() ? whyClosed() : reason, null);
            return;
        }
        LeaderTerm serving = gateway.leaderTerm();
        if (serving != null && !raft.info().isLeader()) {
            gateway.leadership().leadershipLost(serving.term());
        }
        Kernel kernel = raft.state().kernel();
        if (kernel != null) {
            hadStateAt = System.nanoTime();
        } else if (serving != null) {
            fatalErrors.stop("this node leads, but has no state", null);
        } else if (System.nanoTime() - hadStateAt > INSTALL_NANOS) {
            fatalErrors.stop(
                    "a snapshot from the leader was not installed in time; earlier log lines have the cause", null);
        }
    }

    /** Returns the reason by this node's own log. Ratis also closes itself if the leader fails while it removes it. */
    private String whyClosed() {
        return raft.peerSet().peers().contains(raft.id().toString())
                ? "Ratis has closed itself; earlier log lines have the cause"
                : "this node was removed from the cluster, or a change of members was interrupted; check with 'bin/holdfast member list'";
    }

    /**
     * Stops the node if it is not a member any more, or if the others belong to another cluster. It would wait for a
     * leader for ever. The node asks the others only if it has no leader or is not a member, because this takes time.
     */
    void checkMembership() {
        String problem = "";
        if (!raft.isMember()) {
            problem = whyNoMember.get();
        } else if (raft.leader() == null) {
            problem = otherCluster.get();
        }
        if (!problem.isEmpty()) {
            fatalErrors.stop(problem, null);
        }
    }
}
