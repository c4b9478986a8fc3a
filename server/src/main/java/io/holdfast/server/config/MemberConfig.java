// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.config;

import java.nio.file.Path;

/**
 * Configuration of one node of the cluster.
 *
 * @param name the name of the node: letters, digits, '-' and '_'
 * @param client address for clients
 * @param raft address for the other nodes
 * @param http address of health and metrics
 * @param data the data folder
 * @param advertised the addresses that others connect to, where they differ from those above
 */
public record MemberConfig(
        String name, Endpoint client, Endpoint raft, Endpoint http, Path data, AdvertisedAddresses advertised) {

    /** Creates the configuration of a node that all others reach directly. */
    public MemberConfig(String name, Endpoint client, Endpoint raft, Endpoint http, Path data) {
        this(name, client, raft, http, data, AdvertisedAddresses.NONE);
    }

    /** Returns the address that clients connect to. */
    public Endpoint advertisedClient() {
        return advertised.client().orElse(client);
    }

    /** Returns the address at which another node reaches the client port of this one. */
    public Endpoint clientFrom(String node) {
        return advertised.to(node).map(AdvertisedAddresses.Route::client).orElse(client);
    }
}
