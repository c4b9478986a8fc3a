// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.cluster.ClusterFaultException;
import io.holdfast.chaos.testbed.Capability;
import io.holdfast.chaos.testbed.Testbed;
import java.util.List;

/** Unstable link, which must not depose a leader that a majority follows. */
final class FlappingLinkFault implements Fault {

    @Override
    public String description() {
        return "Resets the link between the leader and one follower again and again for about 10 s.";
    }

    @Override
    public Capability needs() {
        return Capability.PROXIES;
    }

    @Override
    public Evidence inject(Testbed bed) {
        List<String> nodes = bed.leaderFirst();
        long before = bed.nodes().term();
        int connections = 0;
        for (int i = 0; i < 8; i++) {
            connections += bed.network().reset(nodes.get(0), nodes.subList(1, 2));
            bed.linger(200, 1_400);
            bed.network().heal();
            bed.linger(100, 800);
        }
        long terms = bed.nodes().term() - before;
        if (terms > 1) {
            throw new ClusterFaultException("the link of one follower caused " + terms + " new terms");
        }
        return Evidence.count(
                connections, "connections between " + nodes.subList(0, 2) + " reset; new terms: " + terms);
    }
}
