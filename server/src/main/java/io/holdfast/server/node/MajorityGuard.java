// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import io.holdfast.protocol.v1.Identity;
import io.holdfast.protocol.v1.NodeState;
import io.holdfast.server.discovery.PeerDiscovery;
import io.holdfast.server.raft.PeerIds;
import java.time.Duration;
import java.util.List;
import org.slf4j.LoggerFactory;

/**
 * Decides when a node may stop without ending the majority. The controller of a StatefulSet stops the next pod whatever
 * the state of the others is. Not thread-safe.
 */
final class MajorityGuard {
    /** Time without readiness after which this node serves no majority. It is far longer than an election. */
    private static final long UNREADY_MILLIS = 15_000;

    private final Duration pause;
    private long readyAtMillis = -1;

    /** Creates a guard for which another node counts when it has run for {@code pause}. */
    MajorityGuard(Duration pause) {
        this.pause = pause;
    }

    /** Blocks until the node may stop, is closed, or the thread is interrupted. Logs the delay once a minute. */
    void await(NodeView view, PeerDiscovery peers) {
        Duration wait = Duration.ZERO;
        while (!Thread.currentThread().isInterrupted()
                && !Polling.within(wait, 500, () -> allowsStop(view.identity(), peers.identitiesInCluster()))) {
            view.noteAwaitedStop();
            LoggerFactory.getLogger(MajorityGuard.class).warn("stop delayed, because the majority needs this node");
            wait = Duration.ofMinutes(1);
        }
    }

    boolean allowsStop(Identity self, List<Identity> others) {
        if (self.getReady() || readyAtMillis < 0) {
            readyAtMillis = self.getUptimeMillis();
        }
        int majority = self.getPeersCount() / 2 + 1;
        if (!votes(self, self)
                || self.getPeersCount() == majority
                || self.getUptimeMillis() - readyAtMillis >= UNREADY_MILLIS) {
            return true; // waiting cannot help
        }
        List<Identity> voters =
                others.stream().filter(other -> votes(other, self)).toList();
        // An update stops one node at a time. If two wait, an operator stops the whole cluster.
        return voters.stream().anyMatch(other -> other.getReady() && other.getAwaitsStop())
                || voters.stream().filter(this::isSteady).count() >= majority;
    }

    private static boolean votes(Identity node, Identity self) {
        return node.getState() == NodeState.MEMBER
                && self.getPeersList()
                        .contains(PeerIds.of(node.getNode(), node.getIncarnation())
                                .toString());
    }

    private boolean isSteady(Identity voter) {
        return !voter.hasReady() || (voter.getReady() && voter.getUptimeMillis() >= pause.toMillis());
    }
}
