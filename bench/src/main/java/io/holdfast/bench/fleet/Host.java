// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.fleet;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.channels.Selector;

/**
 * Simulated machine of a {@link FleetClient}. With one address for a whole fleet, the kernel's search for free ports
 * would take much of the time of a failover.
 *
 * @param source the address from which the client connects
 */
record Host(Selector selector, Refusals refusals, InetSocketAddress source) {
    private static final int HOSTS = 250;

    /** Returns the host of a client, counted from 0. Only Linux has loopback addresses for more than the first. */
    static Host of(Selector selector, Refusals refusals, int client) throws UnknownHostException {
        byte[] address = {127, 0, 0, (byte) (1 + client % HOSTS)};
        return new Host(selector, refusals, new InetSocketAddress(InetAddress.getByAddress(address), 0));
    }
}
