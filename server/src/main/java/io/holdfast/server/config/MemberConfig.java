// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.config;

import java.nio.file.Path;
import java.util.Map;

/**
 * Configuration of one node of the cluster.
 *
 * @param name the name of the node: letters, digits, '-' and '_'
 * @param client address on which it listens for clients
 * @param raft address on which it listens for the other nodes
 * @param http address on which it serves health and metrics
 * @param data the data folder
 * @param advertised the addresses that others connect to
 */
public record MemberConfig(
        String name, Endpoint client, Endpoint raft, Endpoint http, Path data, AdvertisedAddresses advertised) {
    /** Creates the configuration of a node that all others reach directly. */
    public MemberConfig(String name, Endpoint client, Endpoint raft, Endpoint http, Path data) {
        this(name, client, raft, http, data, new AdvertisedAddresses(client, raft, http, Map.of()));
    }
}
