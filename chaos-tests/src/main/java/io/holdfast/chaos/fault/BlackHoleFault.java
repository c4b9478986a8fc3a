// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.network.Link;
import io.holdfast.chaos.network.ProxyNetwork;
import io.holdfast.chaos.testbed.Capability;
import io.holdfast.chaos.testbed.Testbed;
import java.util.List;

/** Loss of a machine's network, without any error message. */
final class BlackHoleFault implements Fault {

    @Override
    public String description() {
        return "Discards all traffic of one node, including that of clients.";
    }

    @Override
    public Capability needs() {
        return Capability.PROXIES;
    }

    @Override
    public Evidence inject(Testbed bed) {
        String node = bed.victim();
        bed.network().links(node, bed.nodes().except(node)).forEach(Link::discard);
        bed.network().links(node, List.of(ProxyNetwork.CLIENTS)).forEach(Link::discard);
        return Evidence.ofTraffic(bed, "from and to " + node);
    }
}
