// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.network;

import io.holdfast.server.config.Endpoint;
import io.holdfast.server.config.FreePorts;

/** Proxy between one client and one node, for a fault that must follow a certain call. One thread controls it. */
public final class ClientProxy implements AutoCloseable {
    private final Endpoint address = FreePorts.next();
    private final TcpProxy proxy;

    /** Begins to forward connections to the node with this address. */
    public ClientProxy(String node) {
        proxy = new TcpProxy(address, () -> Endpoint.parse(node), new Link(), new Link());
        proxy.listen(true);
    }

    public String address() {
        return address.toString();
    }

    /** Ends the connections on the side of the node, without an error for the client. New connections work. */
    public void halfOpen() {
        proxy.connections().forEach(ProxiedConnection::halfOpen);
    }

    @Override
    public void close() {
        proxy.listen(false);
        proxy.connections().forEach(ProxiedConnection::reset);
    }
}
