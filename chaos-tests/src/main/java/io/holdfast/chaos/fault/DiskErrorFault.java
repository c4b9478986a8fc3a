// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.checker.LivenessChecker;
import io.holdfast.chaos.cluster.SystemFaults;
import io.holdfast.chaos.history.RunKeys;
import io.holdfast.chaos.testbed.Capability;
import io.holdfast.chaos.testbed.Testbed;

/**
 * Base of the faults in which the disk of one node returns errors. The node must stop, and must recover when the disk
 * works again.
 */
abstract class DiskErrorFault implements Fault {

    private final SystemFaults.Disk disk;

    DiskErrorFault(SystemFaults.Disk disk) {
        this.disk = disk;
    }

    @Override
    public final Capability needs() {
        return Capability.LIBRARIES;
    }

    @Override
    public final Evidence inject(Testbed bed) {
        String node = bed.victim();
        bed.equipment().system().setDisk(node, disk);
        boolean hasStopped = bed.nodes().awaitExit(node, LivenessChecker.BOUND);
        long failed = bed.equipment().system().diskCalls(node);
        if (!hasStopped && failed > 0) {
            bed.recorder().note(RunKeys.ERROR, "node", node + " continued after " + failed + " errors of its disk");
        }
        bed.clients().awaitService();
        return Evidence.count(failed, "system calls of " + node + " failed");
    }
}
