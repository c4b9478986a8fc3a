// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.cluster.SystemFaults;
import io.holdfast.chaos.testbed.Capability;
import io.holdfast.chaos.testbed.Testbed;
import java.util.List;

/** Overloaded disks. */
final class SlowDiskFault implements Fault {

    @Override
    public String description() {
        return "Makes each sync of a majority of the nodes take 200 ms.";
    }

    @Override
    public Capability needs() {
        return Capability.LIBRARIES;
    }

    @Override
    public Evidence inject(Testbed bed) {
        SystemFaults system = bed.equipment().system();
        List<String> nodes = bed.majority();
        nodes.forEach(node -> system.delaySyncs(node, 200));
        bed.linger(1_000, 3_000);
        bed.endure();
        return Evidence.count(nodes.stream().mapToLong(system::diskCalls).sum(), "syncs of " + nodes + " delayed");
    }
}
