// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.testbed.Testbed;
import java.util.Collections;
import java.util.List;

/** Snapshots on request under load. */
final class SnapshotFault implements Fault {

    @Override
    public String description() {
        return "Takes a snapshot on each node, and restarts one node from its snapshot.";
    }

    @Override
    public Evidence inject(Testbed bed) {
        List<Long> indexes =
                bed.nodes().all().stream().map(bed.cluster()::snapshot).toList();
        bed.nodes().kill(List.of(bed.follower()));
        return new Evidence(Collections.min(indexes) > 0, "snapshots at the indexes " + indexes);
    }
}
