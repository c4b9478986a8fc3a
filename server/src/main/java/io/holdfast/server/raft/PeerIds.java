// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;

/**
 * Raft peer ids of nodes. An id is the name of the node and the incarnation of its data folder, for example {@code
 * n1~5f3a}. A node that lost its disk returns as another peer, so it cannot vote again in a term in which it has voted.
 */
public final class PeerIds {
    private static final char SEPARATOR = '~';

    private PeerIds() {}

    public static RaftPeerId of(String node, String incarnation) {
        return RaftPeerId.valueOf(node + SEPARATOR + incarnation);
    }

    /** Returns the name of the node in a peer id. */
    public static String node(RaftPeerId id) {
        return node(id.toString());
    }

    /** Returns the name of the node in a peer id. */
    public static String node(String id) {
        int end = id.indexOf(SEPARATOR);
        return end < 0 ? id : id.substring(0, end);
    }

    /** Returns the incarnation in a peer id. */
    public static String incarnation(RaftPeerId id) {
        return id.toString().substring(id.toString().indexOf(SEPARATOR) + 1);
    }

    /** Returns a peer for the Raft configuration, with the address for clients beside the address for Raft. */
    public static RaftPeer peer(RaftPeerId id, String raftAddress, String clientAddress) {
        return RaftPeer.newBuilder()
                .setId(id)
                .setAddress(raftAddress)
                .setClientAddress(clientAddress)
                .build();
    }
}
