// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import io.holdfast.server.config.MemberConfig;
import io.holdfast.server.config.NodeConfig;
import java.util.ArrayList;
import java.util.List;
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

    /**
     * Returns the members until Ratis has read them from the log. The configuration may lack a member only after a
     * change of members, and the log contains all of them then.
     */
    public static List<RaftPeer> initialPeers(NodeConfig config, List<String> ids) {
        List<RaftPeer> configured = new ArrayList<>();
        for (String id : ids) {
            config.member(node(id))
                    .map(MemberConfig::advertised)
                    .ifPresent(at -> configured.add(peer(
                            RaftPeerId.valueOf(id),
                            at.raft().toString(),
                            at.client().toString())));
        }
        return configured.size() == ids.size() ? configured : List.of();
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
