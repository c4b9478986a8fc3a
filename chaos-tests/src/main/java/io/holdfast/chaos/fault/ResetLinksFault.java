// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.testbed.Capability;
import io.holdfast.chaos.testbed.Testbed;

/** Partition that looks like a crash from both sides. */
final class ResetLinksFault implements Fault {

    @Override
    public String description() {
        return "Resets and refuses the connections between one node and the others.";
    }

    @Override
    public Capability needs() {
        return Capability.PROXIES;
    }

    @Override
    public Evidence inject(Testbed bed) {
        String node = bed.victim();
        int connections = bed.network().reset(node, bed.nodes().except(node));
        bed.endure();
        return Evidence.count(connections, "connections of " + node + " reset");
    }
}
