// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.transport;

/**
 * A way to a node.
 *
 * @param address the address of the node as {@code host:port}; TLS verifies its host
 * @param relay the address of a node that relays the connection; empty for a direct connection
 */
public record Route(String address, String relay) {
    public static Route direct(String address) {
        return new Route(address, "");
    }

    public boolean isRelayed() {
        return !relay.isEmpty();
    }

    /** Returns the address to which the client opens the TCP connection. */
    public String entry() {
        return isRelayed() ? relay : address;
    }

    /** Returns the route to a member through the entry of this route. */
    public Route onTo(String member) {
        return new Route(member, entry());
    }

    @Override
    public String toString() {
        return isRelayed() ? address + " through " + relay : address;
    }
}
