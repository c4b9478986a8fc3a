// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.cluster.Await;
import io.holdfast.chaos.testbed.Testbed;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.server.raft.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Installation of a snapshot under load. */
final class InstallSnapshotFault implements Fault {

    @Override
    public String description() {
        return "Purges the log while a follower is down, so that it must install a snapshot.";
    }

    @Override
    public Evidence inject(Testbed bed) throws IOException {
        String follower = bed.follower();
        String event = "loading snapshot from the leader";
        long before = bed.nodes().logged(follower, event);
        leaveBehind(bed, follower);
        bed.cluster().awaitAllReady();
        return Evidence.count(bed.nodes().logged(follower, event) - before, "snapshot installed on " + follower);
    }

    /**
     * Kills a follower, purges the entries that it needs, and starts it. Nodes purge only whole segments of 16 MiB, and
     * keep the last 1,000 entries.
     */
    static void leaveBehind(Testbed bed, String follower) {
        bed.nodes().kill(List.of(follower));
        try (HoldfastClient client = bed.connect()) {
            SharedDict<Long, byte[]> ballast = client.dict(bed.prefix() + "ballast", Long.class, byte[].class);
            byte[] value = new byte[256 << 10];
            for (long key = 0; key < 70; key++) {
                bed.random().nextBytes(value);
                ballast.put(key, value);
            }
            long goal = committed(bed) + 1_100;
            while (committed(bed) < goal) {
                LongStream.range(0, 50).forEach(i -> ballast.put(-1L, new byte[0]));
            }
            bed.nodes().except(follower).forEach(bed.cluster()::snapshot);
            client.delete(bed.prefix() + "ballast");
        }
        bed.nodes().start(follower);
    }

    /** Waits until a follower has received the first bytes of a snapshot, and returns the folder that has them. */
    static Path awaitFirstBytes(Testbed bed, String follower) throws IOException {
        try (Stream<Path> groups = Files.list(bed.nodes().data(follower).resolve("raft"))) {
            Path received = groups.findFirst().orElseThrow().resolve("tmp");
            Await.within(Duration.ofMinutes(1), () -> FileTrees.bytes(received) == 0); // remains of an earlier crash
            Await.within(Duration.ofMinutes(1), () -> FileTrees.bytes(received) > 0);
            return received;
        }
    }

    private static long committed(Testbed bed) {
        return bed.cluster().status(bed.nodes().leader()).getCommittedIndex();
    }
}
