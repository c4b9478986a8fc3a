// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.network.ProxyNetwork;
import io.holdfast.chaos.testbed.Capability;
import io.holdfast.chaos.testbed.Testbed;
import java.util.List;

/** Loss of responses, after which clients send applied commands again. */
final class ResetClientsFault implements Fault {

    @Override
    public String description() {
        return "Resets the connections of clients after the leader has applied their "
                + "commands, and before they receive the results.";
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
        long lost = 0;
        for (int i = 0; i < 5; i++) {
            String leader = bed.nodes().leader();
            bed.network().link(leader, ProxyNetwork.CLIENTS).stall();
            bed.linger(100, 300);
            lost += bed.network().takeAffectedBytes();
            bed.network().reset(ProxyNetwork.CLIENTS, List.of(leader));
            bed.network().heal();
            bed.clients().awaitService();
        }
        return Evidence.count(lost, "bytes of responses lost");
    }
}
