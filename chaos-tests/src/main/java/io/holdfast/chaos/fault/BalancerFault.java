// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.cluster.ClientProcess;
import io.holdfast.chaos.network.ProcessSockets;
import io.holdfast.chaos.network.ProxyNetwork;
import io.holdfast.chaos.testbed.Capability;
import io.holdfast.chaos.testbed.Testbed;
import java.util.List;
import java.util.Optional;

/** Clients outside the network of the nodes, as in Kubernetes. Only a TCP balancer leads to the cluster. */
final class BalancerFault implements Fault {
    private static final int CUTS = 3;

    private Optional<ClientProcess> outside = Optional.empty();

    @Override
    public String description() {
        return "Starts clients that reach only a balancer, cuts their connections three times, and kills the leader.";
    }

    @Override
    public Capability needs() {
        return Capability.PROXIES;
    }

    @Override
    public Evidence inject(Testbed bed) {
        ClientProcess process = bed.clients().add(bed.network().balancer().toString());
        outside = Optional.of(process);
        ProcessSockets sockets = new ProcessSockets(process.pid());
        bed.network().links(ProxyNetwork.CLIENTS, bed.nodes().all()).forEach(link -> link.stall(sockets::hasOpened));
        bed.clients().start();
        return bed.keepingSessions(() -> {
            int connections = 0;
            for (int i = 0; i < CUTS; i++) {
                bed.clients().awaitAllServed();
                connections += bed.network().cut(ProxyNetwork.CLIENTS, List.of(ProxyNetwork.BALANCER));
            }
            bed.clients().awaitAllServed();
            return Evidence.ofFailover(bed, leader -> bed.nodes().kill(List.of(leader)))
                    .during(Evidence.count(
                            connections, "connections of " + process.name() + " to the balancer were cut"));
        });
    }

    @Override
    public void heal(Testbed bed) {
        bed.restore();
        outside.ifPresent(bed.clients()::remove);
    }
}
