// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.network.ProxyNetwork;
import io.holdfast.chaos.testbed.Capability;
import io.holdfast.chaos.testbed.Testbed;
import java.util.List;

/** Firewall that has lost the state of its connections. */
final class HalfOpenFault implements Fault {

    @Override
    public String description() {
        return "Ends all connections of one node on one side only. New connections work.";
    }

    @Override
    public Capability needs() {
        return Capability.PROXIES;
    }

    @Override
    public boolean disconnectsClients() {
        return true;
    }

    @Override
    public Evidence inject(Testbed bed) {
        String node = bed.victim();
        int connections = bed.network().halfOpen(node, bed.nodes().except(node))
                + bed.network().halfOpen(node, List.of(ProxyNetwork.CLIENTS));
        bed.endure();
        return Evidence.count(connections, "connections of " + node + " half open");
    }
}
