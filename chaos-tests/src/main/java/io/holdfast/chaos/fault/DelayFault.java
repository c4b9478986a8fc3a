// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.network.ProxyNetwork;
import io.holdfast.chaos.testbed.Capability;
import io.holdfast.chaos.testbed.Testbed;
import java.util.List;
import java.util.stream.Stream;

/** Latency that differs between links. */
final class DelayFault implements Fault {

    @Override
    public String description() {
        return "Delays all traffic by up to 150 ms, with jitter.";
    }

    @Override
    public Capability needs() {
        return Capability.PROXIES;
    }

    @Override
    public Evidence inject(Testbed bed) {
        for (String node : bed.nodes().all()) {
            Stream.of(bed.nodes().except(node), List.of(ProxyNetwork.CLIENTS))
                    .flatMap(others -> bed.network().links(node, others).stream())
                    .forEach(link -> link.delay(bed.random().nextInt(10, 150)));
        }
        bed.linger(1_000, 3_000);
        return Evidence.ofTraffic(bed, "on all links");
    }
}
