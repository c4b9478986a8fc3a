// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.config;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Reads the list of nodes. Two nodes must not have the same address, and two nodes on one host must not have the same
 * data folder.
 */
final class MemberReader {
    static final List<String> KEYS = List.of("client", "raft", "http", "data", "routes");
    static final List<String> ENDPOINTS = List.of("client", "raft", "http");

    private static final List<String> ADDRESSES = List.of("listen", "advertise");
    static final String NAME = "[A-Za-z0-9_-]{1,64}";
    static final String NAME_RULE = "use 1 to 64 letters, digits, '-' and '_'";

    /** Maximum number of nodes. More nodes make each write slower; five already tolerate the failure of two. */
    private static final int MAX_NODES = 9;

    private final List<MemberConfig> members = new ArrayList<>();
    /** Addresses and folders that are in use, with the key that uses each. */
    private final Map<String, String> taken = new HashMap<>();

    private final List<String> names;

    private MemberReader(List<String> names) {
        this.names = names;
    }

    static List<MemberConfig> read(Section root) {
        Yaml.Mapping nodes = root.mapping("nodes");
        int count = nodes.entries().size();
        if (count == 0 || count > MAX_NODES) {
            throw nodes.location().error("has " + count + " nodes; a cluster has 1 to " + MAX_NODES);
        }
        MemberReader reader = new MemberReader(List.copyOf(nodes.entries().keySet()));
        Section all = root.section("nodes", reader.names);
        reader.names.forEach(name -> reader.read(name, all));
        return reader.members;
    }

    private void read(String name, Section nodes) {
        if (!name.matches(NAME)) {
            throw nodes.error(name, "'" + name + "' is not a valid name for a node; " + NAME_RULE);
        }
        Section section = nodes.section(name, KEYS);
        for (String key : ENDPOINTS) {
            Endpoint endpoint = advertised(section, key);
            claim(section, key, normal(endpoint), name, endpoint.toString());
        }
        Path data = section.path("data", name);
        // Nodes on different machines may use the same path.
        List<String> hosts = ENDPOINTS.stream()
                .map(key -> normal(advertised(section, key)).replaceFirst(":\\d+$", ""))
                .toList();
        claim(section, "data", hosts + " " + data, name, data.toString());
        AdvertisedAddresses advertised = new AdvertisedAddresses(
                advertised(section, "client"),
                advertised(section, "raft"),
                advertised(section, "http"),
                routes(name, section));
        members.add(new MemberConfig(
                name,
                listening(section, "client"),
                listening(section, "raft"),
                listening(section, "http"),
                data,
                advertised));
    }

    private static Endpoint listening(Section node, String port) {
        return node.isGroup(port) ? node.section(port, ADDRESSES).endpoint("listen") : node.endpoint(port);
    }

    private static Endpoint advertised(Section node, String port) {
        return node.isGroup(port) ? reachable(node.section(port, ADDRESSES), "advertise") : reachable(node, port);
    }

    private static Endpoint reachable(Section section, String key) {
        Endpoint address = section.endpoint(key);
        if (address.isWildcard()) {
            throw section.error(
                    key,
                    "'" + address + "' is not an address that others can connect to; write {listen: '" + address
                            + "', advertise: HOST:PORT}");
        }
        return address;
    }

    private Map<String, AdvertisedAddresses.Route> routes(String name, Section node) {
        List<String> others =
                names.stream().filter(other -> !other.equals(name)).toList();
        Section all = node.section("routes", others);
        return others.stream().filter(all::has).collect(Collectors.toMap(other -> other, other -> {
            Section route = all.section(other, List.of("client", "raft"));
            return new AdvertisedAddresses.Route(reachable(route, "client"), reachable(route, "raft"));
        }));
    }

    private void claim(Section section, String key, String what, String name, String shown) {
        String earlier = taken.putIfAbsent(what, "nodes." + name + "." + key);
        if (earlier != null) {
            throw section.error(key, shown + " is already used by " + earlier + "; each needs its own");
        }
    }

    private static String normal(Endpoint endpoint) {
        String host = endpoint.host().equals("localhost") ? "127.0.0.1" : endpoint.host();
        return new Endpoint(host, endpoint.port()).toString();
    }
}
