// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.network.Link;
import io.holdfast.chaos.testbed.Capability;
import io.holdfast.chaos.testbed.Testbed;
import java.util.List;

/** Partition in which nodes reach only their neighbours: five nodes form a ring, and three form a line. */
final class MajorityRingFault implements Fault {

    @Override
    public String description() {
        return "Lets each node reach a majority, but no two nodes the same one.";
    }

    @Override
    public Capability needs() {
        return Capability.PROXIES;
    }

    @Override
    public Evidence inject(Testbed bed) {
        List<String> ring = bed.leaderFirst();
        for (int i = 0; i < (ring.size() == 3 ? 1 : ring.size()); i++) {
            bed.network()
                    .links(ring.get(i), List.of(ring.get((i + 2) % ring.size())))
                    .forEach(Link::stall);
        }
        bed.linger(1_000, 3_000);
        return Evidence.ofTraffic(bed, "between nodes that are not neighbours in " + ring);
    }
}
