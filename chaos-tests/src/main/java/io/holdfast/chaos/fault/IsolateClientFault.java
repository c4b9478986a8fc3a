// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.cluster.ClientProcess;
import io.holdfast.chaos.network.ProcessSockets;
import io.holdfast.chaos.network.ProxyNetwork;
import io.holdfast.chaos.testbed.Capability;
import io.holdfast.chaos.testbed.Testbed;

/** Partition between a holder and its rivals. The holder runs, and only its own clock can end its grants. */
final class IsolateClientFault implements Fault {

    @Override
    public String description() {
        return "Cuts one client process off from all nodes for about its TTL, while it holds grants.";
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
        ClientProcess process = bed.clients().any(bed.random());
        Evidence holders = Evidence.ofHolders(bed, process);
        ProcessSockets sockets = new ProcessSockets(process.pid());
        bed.network().links(ProxyNetwork.CLIENTS, bed.nodes().all()).forEach(link -> link.stall(sockets::hasOpened));
        bed.linger(9_000, 12_000);
        bed.clients().send(process, "resume");
        bed.linger(200, 200); // the workers check their grants before the partition ends
        return Evidence.count(bed.network().takeAffectedBytes(), "bytes of " + process.name() + " held back")
                .during(holders);
    }
}
