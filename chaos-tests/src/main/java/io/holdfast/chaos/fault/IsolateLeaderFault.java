// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.network.Link;
import io.holdfast.chaos.testbed.Capability;
import io.holdfast.chaos.testbed.Testbed;

/** Partition with the leader alone on one side. */
final class IsolateLeaderFault implements Fault {

    @Override
    public String description() {
        return "Cuts the leader off from the other nodes. Clients still reach it.";
    }

    @Override
    public Capability needs() {
        return Capability.PROXIES;
    }

    @Override
    public Evidence inject(Testbed bed) {
        return Evidence.ofFailover(
                bed,
                leader ->
                        bed.network().links(leader, bed.nodes().except(leader)).forEach(Link::stall));
    }
}
