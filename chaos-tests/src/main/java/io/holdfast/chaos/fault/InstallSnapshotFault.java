// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.testbed.Testbed;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.dict.SharedDict;
import java.io.IOException;
import java.util.List;
import java.util.stream.LongStream;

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

    private static long committed(Testbed bed) {
        return bed.cluster().status(bed.nodes().leader()).getCommittedIndex();
    }
}
