// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import java.util.List;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;

/**
 * Voters of the Raft group at one position of the log.
 *
 * @param peers the peer ids, sorted
 * @param index the log entry with this configuration; 0 for the nodes that formed the cluster
 * @param isChanging whether the peers are the target of a joint consensus, which can still fail
 */
public record PeerSet(List<String> peers, long index, boolean isChanging) {
    static PeerSet of(RaftConfiguration configuration) {
        return new PeerSet(
                configuration.getCurrentPeers().stream()
                        .map(peer -> peer.getId().toString())
                        .sorted()
                        .toList(),
                Math.max(0, configuration.getLogEntryIndex()),
                !configuration.getPreviousPeers().isEmpty());
    }

    /** Returns whether that peer is the only member. */
    boolean hasOnly(RaftPeerId peer) {
        return !isChanging && peers.equals(List.of(peer.toString()));
    }
}
