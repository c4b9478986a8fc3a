// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.cluster.Await;
import io.holdfast.chaos.cluster.PowerLoss;
import io.holdfast.chaos.cluster.SystemFaults;
import io.holdfast.chaos.testbed.Capability;
import io.holdfast.chaos.testbed.Testbed;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.dict.SharedDict;
import java.util.List;

/** Power loss of the whole cluster. */
final class PowerLossAllFault implements Fault {

    /** Size of the values that are written when the power fails. The entries of workloads rarely span two pages. */
    private static final int LARGE_VALUE_BYTES = 48 << 10;

    /** Time for an entry to reach the stalled logs, and for the nodes to continue after a stall. */
    private static final int STALL_MILLIS = 200;

    private static final int MAX_STALLS = 20;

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
        try (HoldfastClient client = bed.connect()) {
            byte[] value = new byte[LARGE_VALUE_BYTES];
            bed.random().nextBytes(value); // a lost page of zeros would leave no hole
            keepWriting(client.newDict(Long.class, byte[].class), value);
            bed.linger(300, 300);
            stallAtLargeEntry(bed, nodes);
            bed.linger(200, 700);
            bed.nodes().kill(nodes);
        }
        PowerLoss.Losses losses = bed.equipment().power().strike(bed.cluster(), nodes, bed.random());
        return Evidence.count(losses.pages(), "unsynced pages of " + nodes + " lost, " + losses.kept() + " kept");
    }

    /**
     * Stalls the syncs of the nodes, because their logs would rarely have unsynced pages otherwise. A stalled log takes
     * no further entry, so the stall is repeated until it meets a large one. The last attempt stays in any case.
     */
    private static void stallAtLargeEntry(Testbed bed, List<String> nodes) {
        for (int attempt = 1; ; attempt++) {
            setDisks(bed, nodes, SystemFaults.Disk.STALLED);
            Await.pause(STALL_MILLIS);
            if (attempt == MAX_STALLS || hasLargeUnsyncedEntry(bed, nodes)) {
                return;
            }
            setDisks(bed, nodes, SystemFaults.Disk.HEALTHY);
            Await.pause(STALL_MILLIS);
        }
    }

    private static void setDisks(Testbed bed, List<String> nodes, SystemFaults.Disk disk) {
        nodes.forEach(node -> bed.equipment().system().setDisk(node, disk));
    }

    private static boolean hasLargeUnsyncedEntry(Testbed bed, List<String> nodes) {
        return nodes.stream()
                .map(bed.cluster().config()::requireMember)
                .anyMatch(member -> PowerLoss.unsyncedLogBytes(member) >= LARGE_VALUE_BYTES);
    }

    /** Writes the value again and again, until the client is closed. */
    private static void keepWriting(SharedDict<Long, byte[]> dict, byte[] value) {
        var _ = dict.putAsync(1L, value).thenRunAsync(() -> keepWriting(dict, value));
    }
}
