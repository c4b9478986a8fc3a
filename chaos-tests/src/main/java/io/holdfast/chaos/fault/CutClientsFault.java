// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.network.Link;
import io.holdfast.chaos.network.ProxyNetwork;
import io.holdfast.chaos.testbed.Capability;
import io.holdfast.chaos.testbed.Testbed;
import java.util.List;

/** Partition that only clients notice, and that may outlast their sessions. */
final class CutClientsFault implements Fault {

    @Override
    public String description() {
        return "Cuts the clients off from the leader for 1 to 12 s.";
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
        String leader = bed.nodes().leader();
        bed.network().links(ProxyNetwork.CLIENTS, List.of(leader)).forEach(Link::stall);
        bed.linger(1_000, 12_000);
        return Evidence.count(bed.network().takeAffectedBytes(), "bytes held back between the clients and " + leader);
    }
}
