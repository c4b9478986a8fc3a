// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.config;

import io.holdfast.protocol.text.Address;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;

/** Host and port, written as {@code host:port}. The host of an IPv6 address has no brackets here. */
public record Endpoint(String host, int port) {
    private static final long LOOK_UP_MILLIS = 30_000;

    /**
     * Parses {@code host:port}. An IPv6 address is written as {@code [::1]:4501}.
     *
     * @throws IllegalArgumentException if the text has another form; the message has the error and what to write
     *     instead
     */
    public static Endpoint parse(String text) {
        Address address = Address.parse(text);
        // Certificates and /etc/hosts have names without the final dot.
        return new Endpoint(address.host().replaceFirst("\\.$", ""), address.port());
    }

    /**
     * Returns whether only programs on this machine can connect to the address.
     *
     * @throws UnknownHostException if the host is a name that cannot be resolved
     */
    public boolean isLoopback() throws UnknownHostException {
        return HostAddresses.SYSTEM.await(host, LOOK_UP_MILLIS).stream().allMatch(InetAddress::isLoopbackAddress);
    }

    /**
     * Returns the address that a server binds. Waits for at most 30 s, and only if the name has never been resolved.
     *
     * @throws UnknownHostException if the host is a name that cannot be resolved
     */
    public InetSocketAddress resolve() throws UnknownHostException {
        return new InetSocketAddress(
                HostAddresses.SYSTEM.await(host, LOOK_UP_MILLIS).get(0), port);
    }

    /**
     * Opens a connection, and closes it. The look-up of the name and the connection each block for at most that time.
     *
     * @throws java.net.ConnectException if the machine refuses the connection
     * @throws IOException if the name is unknown, or the machine does not respond
     */
    public void probe(int millis) throws IOException {
        try (Socket socket = new Socket()) {
            InetAddress current = HostAddresses.SYSTEM.await(host, millis).get(0);
            socket.connect(new InetSocketAddress(current, port), millis);
        }
    }

    /** Returns whether the host stands for all addresses of a machine. Others cannot connect to such an address. */
    public boolean isWildcard() {
        return host.matches("[0.:]+");
    }

    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
