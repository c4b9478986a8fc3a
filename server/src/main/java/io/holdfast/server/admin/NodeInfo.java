// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.admin;

import io.holdfast.protocol.v1.Identity;
import io.holdfast.protocol.v1.NodeState;
import io.holdfast.server.gateway.stream.ClusterDirectory;
import io.holdfast.server.raft.RaftNode;
import java.util.Optional;

/** State of a node, for operators and for other nodes. */
public interface NodeInfo extends ClusterDirectory {
    /** Returns the state of this node in its cluster. */
    NodeState state();

    /** Returns the member of the Raft group; empty until Raft has started. */
    Optional<RaftNode> raft();

    /** Returns the identity of this node for other nodes. */
    Identity identity();

    /** Returns the reason why this node is not ready; empty if it is ready. */
    String notReady();

    /** Returns the number of open watches of this node. */
    int watches();
}
