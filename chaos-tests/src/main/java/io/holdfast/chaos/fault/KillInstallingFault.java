// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.cluster.Await;
import io.holdfast.chaos.testbed.Testbed;
import io.holdfast.server.raft.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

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
        try (Stream<Path> groups = Files.list(bed.nodes().data(follower).resolve("raft"))) {
            Path received = groups.findFirst().orElseThrow().resolve("tmp");
            Await.within(Duration.ofMinutes(1), () -> FileTrees.bytes(received) == 0); // remains of an earlier crash
            Await.within(Duration.ofMinutes(1), () -> FileTrees.bytes(received) > 0);
            bed.nodes().kill(List.of(victim));
            return Evidence.count(
                    FileTrees.bytes(received),
                    "bytes of an unfinished snapshot on " + follower + " when " + victim + " was killed");
        }
    }
}
