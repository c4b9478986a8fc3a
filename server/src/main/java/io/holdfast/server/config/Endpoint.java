// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.config;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Host and port, written as {@code host:port}. The host of an IPv6 address has no brackets here. */
public record Endpoint(String host, int port) {
    private static final long LOOK_UP_MILLIS = 30_000;
    private static final Pattern FORM =
            Pattern.compile("(?<host>[A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?|\\[[0-9A-Fa-f:.]+]):(?<port>\\d{1,9})");

    /**
     * Parses {@code host:port}. An IPv6 address is written as {@code [::1]:4501}.
     *
     * @throws IllegalArgumentException if the text has another form; the message has the error and what to write
     *     instead
     */
    public static Endpoint parse(String text) {
        if (text.contains("_")) {
            throw new IllegalArgumentException("'" + text + "' has an underscore, which is not allowed in host names;"
                    + " use another name, or the IP address");
        }
        Matcher matcher = FORM.matcher(text);
        if (!matcher.matches()) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not an address; write host:port, for example" + " 127.0.0.1:4501");
        }
        String host = matcher.group("host");
        if (host.startsWith("[")) {
            host = host.substring(1, host.length() - 1);
        }
        int port = Integer.parseInt(matcher.group("port"));
        if (port < 1 || port > 65_535) {
            throw new IllegalArgumentException("the port of '" + text + "' is out of range; use 1 to 65535");
        }
        return new Endpoint(host, port);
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

    /** Returns whether the host stands for all addresses of a machine. Others cannot connect to such an address. */
    public boolean isWildcard() {
        return host.matches("[0.:]+");
    }

    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
