// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import io.holdfast.protocol.v1.Member;
import io.holdfast.protocol.v1.NotLeader;
import java.util.List;

/** Members and leader of the cluster that this node knows. */
public interface ClusterDirectory {
    /** Returns the id of the cluster; empty if it has none, or if this node has not joined it yet. */
    String cluster();

    /** Returns all members with their addresses for clients. */
    List<Member> members();

    /**
     * Returns whether an election is under way or due: this node is a member, and its leader is unknown, silent, or not
     * ready to serve.
     */
    boolean isElecting();

    /** Returns the answer to a client that has connected to a node that does not lead. */
    NotLeader hint();

    /** Returns whether an object has this name in the state that this node has applied. It may read from the disk. */
    default boolean hasObject(String name) {
        return false;
    }
}
