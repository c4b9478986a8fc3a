// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.testbed.Capability;
import io.holdfast.chaos.testbed.Testbed;

/** Asymmetric partition. */
final class OneWayFault implements Fault {

    @Override
    public String description() {
        return "Lets a node only send to the other nodes, or only receive from them.";
    }

    @Override
    public Capability needs() {
        return Capability.PROXIES;
    }

    @Override
    public Evidence inject(Testbed bed) {
        String node = bed.victim();
        boolean isMute = bed.random().nextBoolean();
        for (String other : bed.nodes().except(node)) {
            (isMute ? bed.network().link(node, other) : bed.network().link(other, node)).stall();
        }
        return Evidence.ofTraffic(bed, (isMute ? "from " : "to ") + node);
    }
}
