// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.transport;

import io.grpc.netty.shaded.io.netty.util.NetUtil;
import io.holdfast.protocol.text.Address;

/**
 * The client address of a node.
 *
 * @param host a host name or an IP address; an IPv6 address without brackets
 * @param port the port; 1 to 65,535
 */
public record NodeAddress(String host, int port) {

    /**
     * Parses an address of the form {@code host:port}, without resolving the name. An IPv6 address is in brackets, as
     * in {@code [::1]:4500}.
     *
     * @throws IllegalArgumentException if the address is invalid; the message describes the error and the correct form
     */
    public static NodeAddress parse(String text) {
        Address address;
        try {
            address = Address.parse(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("The address " + e.getMessage() + ".", e);
        }
        if (!address.host().contains(":") && !Address.isUriHost(address.host())) {
            throw new IllegalArgumentException("The address '" + text + "' has no valid host name.");
        }
        return new NodeAddress(address.host(), address.port());
    }

    /** Returns whether the host is an IP address, which needs no name server. */
    boolean isLiteral() {
        return NetUtil.isValidIpV4Address(host) || NetUtil.isValidIpV6Address(host);
    }

    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
