// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import io.holdfast.protocol.v1.Identity;
import io.holdfast.server.raft.LogEnds;
import io.holdfast.server.raft.PeerIds;
import io.holdfast.server.raft.RaftNode;
import io.holdfast.server.raft.VoteGuard;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.ratis.server.protocol.TermIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recovers a node that lacks the restored state of a new cluster, or whose log had a gap at its end ({@code
 * docs/design/recovery.md}). It finds the entry that the log must reach, and waits until the leader
 * has sent it. Until then the node receives entries, but does not stand for election, and votes only for logs that
 * reach that entry.
 */
final class LogRecovery {
    private static final Logger LOG = LoggerFactory.getLogger(LogRecovery.class);
    private static final long POLL_MILLIS = 200;
    /** Number of polls between two warnings: 10 seconds. */
    private static final int POLLS_PER_WARNING = 50;

    private final RaftNode raft;
    private final Supplier<List<Identity>> others;

    /** @param others requests the identities of the other nodes, and returns the answers of those that respond */
    LogRecovery(RaftNode raft, Supplier<List<Identity>> others) {
        this.raft = raft;
        this.others = others;
    }

    /** Waits until the node may vote without restriction. */
    void await() throws InterruptedException, IOException {
        VoteGuard votes = raft.votes();
        for (int polls = 1; votes.isRestricted(); polls++) {
            if (!votes.knowsLeast()) {
                findLeast(polls % POLLS_PER_WARNING == 0);
            }
            TermIndex last = LogEnds.entry(raft.logEnd());
            if (votes.allows(last)) {
                votes.lift();
                LOG.info("log recovered after a gap last={}", last);
            } else {
                Thread.sleep(POLL_MILLIS);
            }
        }
    }

    private void findLeast(boolean warn) {
        // must be read first: this node has acknowledged no entries of a later term
        long term = raft.info().getCurrentTerm();
        List<Identity> answers = others.get();
        Optional<TermIndex> least = lastOfLeader(term, answers);
        List<String> missing = new ArrayList<>(otherPeers());
        answers.stream().filter(Identity::hasLogEnd).map(LogRecovery::peer).forEach(missing::remove);
        if (least.isEmpty() && missing.isEmpty() && raft.isMember()) {
            least = Optional.of(longest(LogEnds.entry(raft.logEnd()), otherPeers(), answers));
        }
        if (least.isPresent()) {
            LOG.info("log incomplete after a crash or a restore, recovering least={}", least.get());
            raft.votes().require(least.get());
        } else if (warn) {
            LOG.warn(
                    "log incomplete after a crash or a restore, and there is no leader missing={}: this node votes when these nodes"
                            + " run. If one of them is lost for good, stop this node, delete {}, and start it again."
                            + " Entries that only the lost node had are lost then.",
                    missing,
                    raft.votes().marker());
        }
    }

    private List<String> otherPeers() {
        return raft.peers().stream()
                .map(peer -> peer.getId().toString())
                .filter(peer -> !peer.equals(raft.id().toString()))
                .toList();
    }

    private static String peer(Identity identity) {
        return PeerIds.of(identity.getNode(), identity.getIncarnation()).toString();
    }

    /** Returns the last entry of the leader of that term or of a later one; empty if no such leader has answered. */
    static Optional<TermIndex> lastOfLeader(long term, List<Identity> answers) {
        return answers.stream()
                .map(Identity::getLogEnd)
                .filter(end -> end.getLedTerm() > 0 && end.getLedTerm() >= term)
                .map(LogEnds::entry)
                .findFirst();
    }

    /** Returns the last entry of the longest log among this node and its peers. */
    static TermIndex longest(TermIndex own, List<String> peers, List<Identity> answers) {
        Map<String, TermIndex> ends = new HashMap<>();
        answers.forEach(answer -> ends.put(peer(answer), LogEnds.entry(answer.getLogEnd())));
        return peers.stream()
                .map(peer -> ends.getOrDefault(peer, own))
                .max(TermIndex::compareTo)
                .filter(end -> end.compareTo(own) > 0)
                .orElse(own);
    }
}
