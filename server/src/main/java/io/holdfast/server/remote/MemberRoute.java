// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.remote;

import io.grpc.HttpConnectProxiedSocketAddress;
import io.grpc.ProxyDetector;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.holdfast.server.config.Endpoint;
import io.holdfast.tls.TlsContext;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * A node, and the connection that leads to it. If the node's address does not work, another node relays the
 * connection. Safe for any thread.
 */
final class MemberRoute implements AutoCloseable {
    /** Makes gRPC try the IP addresses of a name in random order, because it waits long for one that is silent. */
    private static final Map<String, ?> ANY_ADDRESS =
            Map.of("loadBalancingConfig", List.of(Map.of("pick_first", Map.of("shuffleAddressList", true))));

    private final Function<Endpoint, NettyChannelBuilder> channels;
    private final Optional<TlsContext> tls;
    private volatile Way way;
    private Optional<Endpoint> advertised;
    private Optional<Endpoint> ownPort = Optional.empty();
    private boolean needsPin;
    /** The connection before this one. It stays open, because a caller may still use it. */
    private Optional<MemberConnection> former = Optional.empty();

    /** A connection to a node. */
    record Way(MemberConnection connection) {
        Endpoint entry() {
            return connection.entry();
        }

        boolean isRelayed() {
            return !entry().equals(connection.address());
        }
    }

    /** @param name the name of the node; empty for an address that the user has given, which may lead to any node */
    MemberRoute(
            String name, Endpoint address, Function<Endpoint, NettyChannelBuilder> channels, Optional<TlsContext> tls) {
        this.channels = channels;
        this.tls = tls;
        this.way = connect(name, address, address, channel -> channel);
        this.advertised = name.isEmpty() ? Optional.empty() : Optional.of(address);
    }

    Way way() {
        return way;
    }

    MemberConnection connection() {
        return way.connection();
    }

    /** Returns whether the address is known by which a relay finds the node. */
    synchronized boolean isIdentified() {
        return advertised.isPresent();
    }

    /** Returns whether the node advertises this address. */
    synchronized boolean advertises(Endpoint address) {
        return advertised.equals(Optional.of(address));
    }

    /** Records the address on which the node listens. Its own machine may not reach the advertised one. */
    synchronized void listensOn(Endpoint address) {
        Endpoint port = address.isWildcard() ? new Endpoint("127.0.0.1", address.port()) : address;
        ownPort = Optional.of(port).filter(other -> !advertises(other));
    }

    /** Returns another address at which the node may relay connections to itself. */
    synchronized Optional<Endpoint> ownPort() {
        return ownPort;
    }

    /** Records the address that the node advertises, unless one is known. */
    synchronized void identify(Endpoint address) {
        if (advertised.isEmpty()) {
            advertised = Optional.of(address);
            needsPin = !address.equals(connection().address());
        }
    }

    /**
     * Returns true once if the connection should name its node. Its address may be that of a balancer, which would pass
     * the next TCP connection to another node.
     */
    synchronized boolean takePin() {
        boolean wanted = needsPin;
        needsPin = false;
        return wanted;
    }

    /** Returns a new direct connection to the same address. A balancer may pass it to another node. */
    Way again() {
        Endpoint address = connection().address();
        String name = isIdentified() ? connection().name() : "";
        return connect(name, address, address, channel -> channel.defaultServiceConfig(ANY_ADDRESS));
    }

    /** Returns a new connection that the node at an address relays. The node of this route must be identified. */
    synchronized Way through(Endpoint relay) {
        Endpoint address = advertised.orElseThrow();
        ProxyDetector proxy = target -> {
            InetAddress[] all = InetAddress.getAllByName(relay.host());
            return HttpConnectProxiedSocketAddress.newBuilder()
                    .setTargetAddress((InetSocketAddress) target)
                    .setProxyAddress(new InetSocketAddress(sameVersion(all), relay.port()))
                    .build();
        };
        return connect(connection().name(), address, relay, channel -> channel.proxyDetector(proxy));
    }

    private Way connect(String name, Endpoint address, Endpoint entry, UnaryOperator<NettyChannelBuilder> options) {
        return new Way(new MemberConnection(
                name,
                address,
                entry,
                tls,
                () -> options.apply(channels.apply(address)).build()));
    }

    /** Returns any address of the same IP version as the first one. */
    private static InetAddress sameVersion(InetAddress[] all) {
        List<InetAddress> same = Arrays.stream(all)
                .filter(each -> each instanceof Inet4Address == all[0] instanceof Inet4Address)
                .toList();
        return same.get(ThreadLocalRandom.current().nextInt(same.size()));
    }

    /** Uses another connection from now on. */
    synchronized void use(Way other) {
        former.ifPresent(MemberConnection::close);
        former = Optional.of(connection());
        way = other;
    }

    @Override
    public synchronized void close() {
        former.ifPresent(MemberConnection::close);
        connection().close();
    }
}
