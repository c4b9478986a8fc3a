// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.config;

import java.util.Map;

/**
 * Addresses at which others reach a node. They differ from those that it listens on if it listens on all interfaces,
 * or is behind a proxy or mapped ports.
 *
 * @param routes other addresses for single nodes, by the name of the node that connects
 */
public record AdvertisedAddresses(Endpoint client, Endpoint raft, Endpoint http, Map<String, Route> routes) {
    /** Addresses at which one node reaches the client port and the Raft port of another node. */
    public record Route(Endpoint client, Endpoint raft) {}

    public AdvertisedAddresses {
        routes = Map.copyOf(routes);
    }
}
