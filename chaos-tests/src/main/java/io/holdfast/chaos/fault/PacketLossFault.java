// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.network.NodeNetwork;
import io.holdfast.chaos.testbed.Capability;
import io.holdfast.chaos.testbed.Testbed;
import java.io.IOException;

/** Loss of packets in the kernel, which TCP must repair. */
final class PacketLossFault implements Fault {

    @Override
    public String description() {
        return "Drops some of the packets to one node.";
    }

    @Override
    public Capability needs() {
        return Capability.NAMESPACES;
    }

    @Override
    public boolean disconnectsClients() {
        return true;
    }

    @Override
    public Evidence inject(Testbed bed) throws IOException {
        String node = bed.victim();
        int number = bed.nodes().all().indexOf(node) + 1;
        NodeNetwork network = bed.equipment().namespaces();
        network.losePackets(number);
        bed.linger(3_000, 6_000);
        return Evidence.count(network.stopLosingPackets(number), "packets to " + node + " dropped");
    }
}
