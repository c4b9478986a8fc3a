// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.network;

import io.holdfast.chaos.cluster.Await;
import io.holdfast.server.config.AdvertisedAddresses;
import io.holdfast.server.config.ClusterConfig;
import io.holdfast.server.config.Endpoint;
import io.holdfast.server.config.FreePorts;
import io.holdfast.server.config.MemberConfig;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Proxies for each directed pair of nodes, and from the clients to each node. One thread controls it. */
public final class ProxyNetwork implements AutoCloseable {

    /** Name of the party that consists of all clients. */
    public static final String CLIENTS = "clients";

    /** Name of the party that forwards the connections of clients to all nodes. */
    public static final String BALANCER = "balancer";

    private record Route(String from, String to, TcpProxy proxy) {}

    private final String host;
    private final List<Route> routes = new ArrayList<>();
    private final Map<List<String>, Link> links = new HashMap<>();
    private final Set<String> down = ConcurrentHashMap.newKeySet();
    private final Map<String, Endpoint> clientPorts = new TreeMap<>();
    private final Optional<HostsFile> names;
    private @Nullable Endpoint balancer;

    /** @param host the address of this process that all nodes reach */
    public ProxyNetwork(String host) {
        this(host, Optional.empty());
    }

    /** @param names the name service, if the nodes reach each other by host names */
    public ProxyNetwork(String host, Optional<HostsFile> names) {
        this.host = host;
        this.names = names;
    }

    /** Starts the proxies that lead to a node, and returns their addresses. */
    public AdvertisedAddresses advertise(ClusterConfig config, MemberConfig node) {
        clientPorts.put(node.name(), node.client());
        String name = names.map(file -> file.add(node.name())).orElse(host);
        Map<String, AdvertisedAddresses.Route> fromNodes = config.members().stream()
                .map(MemberConfig::name)
                .filter(other -> !other.equals(node.name()))
                .collect(Collectors.toMap(
                        other -> other,
                        other -> new AdvertisedAddresses.Route(
                                new Endpoint(
                                        name,
                                        open(other, node.name(), node::client).port()),
                                new Endpoint(
                                        name,
                                        open(other, node.name(), node::raft).port()))));
        return new AdvertisedAddresses(open(CLIENTS, node.name(), node::client), node.raft(), node.http(), fromNodes);
    }

    /** Starts a proxy from the clients to each HTTP port, and returns their URLs with commas between them. */
    public String openHttp(ClusterConfig config) {
        return config.members().stream()
                .map(node -> "http://" + open(CLIENTS, node.name(), node::http))
                .collect(Collectors.joining(","));
    }

    /** Starts a proxy, and returns its address. */
    Endpoint open(String from, String to, Supplier<Endpoint> target) {
        Endpoint address = new Endpoint(host, FreePorts.next().port());
        TcpProxy proxy = new TcpProxy(address, target, link(from, to), link(to, from));
        proxy.listen(true);
        routes.add(new Route(from, to, proxy));
        return address;
    }

    /** Returns an address that forwards connections to the running nodes in turn, past their advertised addresses. */
    public Endpoint balancer() {
        if (balancer == null) {
            List<String> turns = new ArrayList<>(clientPorts.keySet());
            balancer = open(CLIENTS, BALANCER, () -> {
                int tries = turns.size();
                do {
                    Collections.rotate(turns, 1);
                } while (down.contains(turns.get(0)) && --tries > 0);
                return Objects.requireNonNull(clientPorts.get(turns.get(0)));
            });
        }
        return balancer;
    }

    /**
     * Gives the host name of a node another address, and returns that address. The old one, and all connections of
     * other nodes to it, stay silent until the network is healed.
     */
    public String move(String node) throws IOException {
        String address = names.orElseThrow().otherAddress(node);
        for (Route route : routes) {
            if (route.to().equals(node) && !route.from().equals(CLIENTS)) {
                route.proxy().moveTo(address);
            }
        }
        names.orElseThrow().publish(node, address);
        return address;
    }

    /** Returns one direction between two parties. */
    public Link link(String from, String to) {
        return links.computeIfAbsent(List.of(from, to), pair -> new Link());
    }

    /** Returns both directions between a party and each of the others. */
    public List<Link> links(String party, List<String> others) {
        return others.stream()
                .flatMap(other -> Stream.of(link(party, other), link(other, party)))
                .toList();
    }

    /** Resets the connections between a party and the others, and refuses new ones. Returns their number. */
    public int reset(String party, List<String> others) {
        between(party, others).forEach(proxy -> proxy.listen(false));
        return cut(party, others);
    }

    /** Resets the connections between a party and the others, and accepts new ones. Returns their number. */
    public int cut(String party, List<String> others) {
        return apply(party, others, ProxiedConnection::reset);
    }

    /**
     * Observes the connections of clients to a node for some time, and silences the one with the most traffic. Neither
     * of its ends receives an error. Returns the bytes that it carried in that time.
     */
    public long silenceBusiest(String node, int millis) {
        apply(CLIENTS, List.of(node), ProxiedConnection::takeBytes);
        Await.pause(millis);
        NavigableMap<Long, ProxiedConnection> byBytes = new TreeMap<>();
        apply(CLIENTS, List.of(node), connection -> byBytes.put(connection.takeBytes(), connection));
        if (byBytes.isEmpty()) {
            return 0;
        }
        byBytes.lastEntry().getValue().silence();
        return byBytes.lastKey();
    }

    /**
     * Ends the connections between a party and the others only on the side that accepted them. Returns their number.
     */
    public int halfOpen(String party, List<String> others) {
        return apply(party, others, ProxiedConnection::halfOpen);
    }

    private int apply(String party, List<String> others, Consumer<ProxiedConnection> action) {
        List<ProxiedConnection> connections = between(party, others)
                .flatMap(proxy -> proxy.connections().stream())
                .toList();
        connections.forEach(action);
        return connections.size();
    }

    private Stream<TcpProxy> between(String party, List<String> others) {
        return routes.stream()
                .filter(route -> (route.from().equals(party) && others.contains(route.to()))
                        || (route.to().equals(party) && others.contains(route.from())))
                .map(Route::proxy);
    }

    /** Notes whether a node runs. The proxies to a node that is down refuse connections, as its own ports do. */
    public void setRunning(String node, boolean isRunning) {
        if (isRunning) {
            down.remove(node);
        } else {
            down.add(node);
        }
        routes.stream()
                .filter(route -> route.to().equals(node))
                .forEach(route -> route.proxy().listen(isRunning));
    }

    /** Returns the number of bytes that faults held back, delayed or discarded since the last call or healing. */
    public long takeAffectedBytes() {
        return links.values().stream().mapToLong(Link::takeAffectedBytes).sum();
    }

    /** Ends all faults, and resets the connections that cannot continue. */
    public void heal() {
        links.values().forEach(Link::heal);
        for (Route route : routes) {
            route.proxy().listen(!down.contains(route.to()));
            route.proxy().endSilence();
        }
        takeAffectedBytes();
    }

    @Override
    public void close() {
        links.values().forEach(Link::heal);
        for (Route route : routes) {
            route.proxy().listen(false);
            route.proxy().endSilence();
            route.proxy().connections().forEach(ProxiedConnection::reset);
        }
    }
}
