// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.config;

import java.util.Map;
import java.util.Optional;

/**
 * Addresses at which others reach a node through a proxy or a translation of addresses.
 *
 * @param client the address for clients; empty if they use the address that the node listens on
 * @param toNodes the addresses for other nodes, by the name of the node that connects
 */
public record AdvertisedAddresses(Optional<Endpoint> client, Map<String, Route> toNodes) {

    /** Addresses of a node that all others reach directly. */
    public static final AdvertisedAddresses NONE = new AdvertisedAddresses(Optional.empty(), Map.of());

    /** Addresses at which one node reaches the client port and the Raft port of another node. */
    public record Route(Endpoint client, Endpoint raft) {}

    public AdvertisedAddresses {
        toNodes = Map.copyOf(toNodes);
    }

    /** Returns the addresses for a node; empty if it connects directly. */
    public Optional<Route> to(String node) {
        return Optional.ofNullable(toNodes.get(node));
    }
}
