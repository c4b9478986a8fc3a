// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.network;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.List;

/** Chooses the addresses of a test network. */
public final class Subnets {
    private static final int COUNT = 100;

    private Subnets() {}

    /**
     * Returns the prefix of a private /24 subnet, such as {@code 10.213.100.}. No interface of this machine has an
     * address in it: the network of a killed process remains, and would receive the packets of the new one.
     *
     * @throws IOException if all subnets are in use
     */
    public static String free() throws IOException {
        List<String> used = NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .map(InetAddress::getHostAddress)
                .toList();
        return free(used, ProcessHandle.current().pid()); // separates processes that choose at the same time
    }

    static String free(List<String> usedAddresses, long first) throws IOException {
        for (int i = 0; i < COUNT; i++) {
            String prefix = "10.213." + (100 + (first + i) % COUNT) + ".";
            if (usedAddresses.stream().noneMatch(address -> address.startsWith(prefix))) {
                return prefix;
            }
        }
        throw new IOException("each test subnet is in use; remove old network namespaces with `ip netns del`");
    }
}
