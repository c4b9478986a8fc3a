// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.testbed.Capability;
import io.holdfast.chaos.testbed.Testbed;

/** Bandwidth below the rate of the log. */
final class SlowLinkFault implements Fault {

    @Override
    public String description() {
        return "Limits each connection between one node and the others to 10 kB/s.";
    }

    @Override
    public Capability needs() {
        return Capability.PROXIES;
    }

    @Override
    public Evidence inject(Testbed bed) {
        String node = bed.victim();
        bed.network().links(node, bed.nodes().except(node)).forEach(link -> link.limit(10_000));
        bed.linger(1_000, 3_000);
        return Evidence.ofTraffic(bed, "from and to " + node);
    }
}
