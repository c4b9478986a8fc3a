// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.testbed.Testbed;
import io.holdfast.server.raft.FileTrees;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Crash that leaves a part of a snapshot on the follower's disk. */
final class KillInstallingFault implements Fault {

    @Override
    public String description() {
        return "Kills a follower or the leader in the middle of the installation of a snapshot.";
    }

    @Override
    public Evidence inject(Testbed bed) throws IOException {
        String follower = bed.follower();
        InstallSnapshotFault.leaveBehind(bed, follower);
        String victim = bed.random().nextInt(3) == 0 ? bed.nodes().leader() : follower;
        Path received = InstallSnapshotFault.awaitFirstBytes(bed, follower);
        bed.nodes().kill(List.of(victim));
        return Evidence.count(
                FileTrees.bytes(received),
                "bytes of an unfinished snapshot on " + follower + " when " + victim + " was killed");
    }
}
