// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import io.holdfast.server.config.NodeConfig;
import org.apache.ratis.protocol.RaftPeer;

/**
 * Finds the addresses at which this node reaches its peers. The Raft configuration has one address for each peer, but a
 * peer may advertise another address to each node.
 */
public record PeerRoutes(NodeConfig config) {

    /** Returns the peer with the Raft address that this node connects to. */
    public RaftPeer resolve(RaftPeer peer) {
        return config.routeTo(PeerIds.node(peer.getId()))
                .map(route -> RaftPeer.newBuilder(peer)
                        .setAddress(route.raft().toString())
                        .build())
                .orElse(peer);
    }
}
