// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import io.holdfast.protocol.v1.Identity;
import io.holdfast.protocol.v1.NodeState;
import io.holdfast.server.discovery.PeerDiscovery;
import io.holdfast.server.raft.PeerIds;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.LoggerFactory;

/**
 * Decides when a node may stop without ending the majority. The controller of a StatefulSet stops the next pod whatever
 * the state of the others is. Not thread-safe.
 */
final class MajorityGuard {
    /** Time without readiness after which this node serves no majority. It is far longer than an election. */
    private static final long UNREADY_MILLIS = 15_000;

    /** Time within which two requests to stop mean that an operator stops the whole cluster. */
    private static final long TOGETHER_MILLIS = 10_000;

    private final Set<String> seenWithoutWait = new HashSet<>();
    private final Duration pause;
    private long beganMillis = -1;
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
        if (beganMillis < 0) {
            beganMillis = self.getUptimeMillis();
        }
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
        return isStopOfAll(self, voters)
                || voters.stream()
                                .filter(other -> isSteady(other) && !stopsFirst(other, self))
                                .count()
                        >= majority;
    }

    /** Returns whether another node has begun to wait just after this one. An update stops one node at a time. */
    private boolean isStopOfAll(Identity self, List<Identity> voters) {
        List<String> waiting = voters.stream()
                .filter(other -> other.getReady() && other.getAwaitsStop())
                .map(Identity::getNode)
                .toList();
        // Only a node that was seen without a wait counts: a rollback stops a second node while the first one waits.
        boolean isTogether = self.getUptimeMillis() - beganMillis < TOGETHER_MILLIS
                && waiting.stream().anyMatch(seenWithoutWait::contains);
        voters.stream().filter(other -> !other.getAwaitsStop()).forEach(other -> seenWithoutWait.add(other.getNode()));
        return isTogether;
    }

    private static boolean stopsFirst(Identity other, Identity self) {
        return other.getAwaitsStop()
                && (!self.getAwaitsStop() || other.getNode().compareTo(self.getNode()) > 0);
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
