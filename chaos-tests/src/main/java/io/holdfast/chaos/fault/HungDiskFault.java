// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.checker.LivenessChecker;
import io.holdfast.chaos.cluster.Await;
import io.holdfast.chaos.cluster.SystemFaults;
import io.holdfast.chaos.history.RunKeys;
import io.holdfast.chaos.testbed.Capability;
import io.holdfast.chaos.testbed.Testbed;
import io.holdfast.server.remote.MemberView;

/**
 * Base of the faults in which the disk of one node hangs. The other nodes must serve all sessions meanwhile, and the
 * node must not be ready.
 */
abstract class HungDiskFault implements Fault {
    private String node = "";
    private boolean blocksWrites;

    @Override
    public final Capability needs() {
        return Capability.LIBRARIES;
    }

    /** Blocks the syncs of a node, and in one case of two also its writes. */
    final void hang(Testbed bed, String victim) {
        node = victim;
        blocksWrites = bed.random().nextBoolean();
        bed.equipment().system().setDisk(node, blocksWrites ? SystemFaults.Disk.FROZEN : SystemFaults.Disk.STALLED);
    }

    /** Observes that this node ceases to be ready, and stays so while the others serve. */
    final Evidence observe(Testbed bed) {
        Await.until(
                LivenessChecker.BOUND, () -> !bed.cluster().view(node).ready(), node + " is ready with a hung disk");
        bed.endure();
        MemberView view = bed.cluster().view(node);
        if (view.ready()) {
            bed.recorder().note(RunKeys.ERROR, "node", node + " is ready again although its disk still hangs");
        }
        return Evidence.count(
                bed.equipment().system().diskCalls(node),
                (blocksWrites ? "writes and syncs of " : "syncs of ") + node + " blocked (" + view.notReady() + ")");
    }
}
