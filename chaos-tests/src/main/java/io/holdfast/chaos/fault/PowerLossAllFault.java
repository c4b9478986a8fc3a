// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.cluster.PowerLoss;
import io.holdfast.chaos.cluster.SystemFaults;
import io.holdfast.chaos.testbed.Capability;
import io.holdfast.chaos.testbed.Testbed;
import java.util.List;

/** Power loss of the whole cluster. */
final class PowerLossAllFault implements Fault {

    @Override
    public String description() {
        return "Cuts the power of all nodes. Each disk keeps any subset of its unsynced pages.";
    }

    @Override
    public Capability needs() {
        return Capability.LIBRARIES;
    }

    @Override
    public Evidence inject(Testbed bed) {
        return strike(bed, bed.nodes().all());
    }

    static Evidence strike(Testbed bed, List<String> nodes) {
        // Syncs can be fast. Without a stall, the log would rarely have unsynced pages.
        nodes.forEach(node -> bed.equipment().system().setDisk(node, SystemFaults.Disk.STALLED));
        bed.linger(400, 900);
        bed.nodes().kill(nodes);
        PowerLoss.Losses losses = bed.equipment().power().strike(bed.cluster(), nodes, bed.random());
        return Evidence.count(losses.pages(), "unsynced pages of " + nodes + " lost, " + losses.kept() + " kept");
    }
}
