// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.remote;

import io.holdfast.protocol.v1.NodeStatus;
import io.holdfast.server.config.Endpoint;
import java.util.Optional;

/**
 * Status of a member, or the reason why there is none.
 *
 * @param name the name of the node; its address if the name is not known
 * @param problem empty if there is a status
 */
public record MemberView(String name, Endpoint address, Optional<NodeStatus> status, String problem) {
    public boolean serves() {
        return status.map(NodeStatus::getServing).orElse(false);
    }

    /** Returns whether the node has answered, if only with a refusal of the handshake or the connection. */
    public boolean runs() {
        return status.isPresent() || problem.startsWith(MemberConnection.TLS_FAILED) || problem.contains("(limits.");
    }

    public boolean ready() {
        return status.map(NodeStatus::getNotReady).map(String::isEmpty).orElse(false);
    }

    /** Returns the reason why the member is not ready; empty if it is ready. */
    public String notReady() {
        return status.map(NodeStatus::getNotReady).orElse(problem);
    }
}
