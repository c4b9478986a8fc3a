// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.network.Link;
import io.holdfast.chaos.testbed.Capability;
import io.holdfast.chaos.testbed.Testbed;
import java.util.List;

/** Partition into two groups. */
final class HalvesFault implements Fault {

    @Override
    public String description() {
        return "Splits the nodes into a majority and a minority.";
    }

    @Override
    public Capability needs() {
        return Capability.PROXIES;
    }

    @Override
    public Evidence inject(Testbed bed) {
        List<String> minority = bed.minority();
        List<String> majority = bed.nodes().all().stream()
                .filter(node -> !minority.contains(node))
                .toList();
        minority.forEach(node -> bed.network().links(node, majority).forEach(Link::stall));
        return Evidence.ofTraffic(bed, "between " + minority + " and " + majority);
    }
}
