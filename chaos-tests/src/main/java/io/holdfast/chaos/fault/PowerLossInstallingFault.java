// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.checker.LivenessChecker;
import io.holdfast.chaos.cluster.Await;
import io.holdfast.chaos.cluster.PowerLoss;
import io.holdfast.chaos.testbed.Capability;
import io.holdfast.chaos.testbed.Testbed;
import io.holdfast.server.raft.FileTrees;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Power loss at a moment when a follower may have neither its old state nor a durable new one. */
final class PowerLossInstallingFault implements Fault {
    /** Delay of each sync. It stretches the steps of the installation, so that the power fails between two of them. */
    private static final int SYNC_MILLIS = 60;

    @Override
    public String description() {
        return "Cuts the power of a follower while it receives a snapshot, or when that has replaced its own.";
    }

    @Override
    public Capability needs() {
        return Capability.LIBRARIES;
    }

    @Override
    public Evidence inject(Testbed bed) throws IOException {
        String follower = bed.follower();
        InstallSnapshotFault.leaveBehind(bed, follower);
        Path received = InstallSnapshotFault.awaitFirstBytes(bed, follower);
        bed.equipment().system().delaySyncs(follower, SYNC_MILLIS);
        boolean hasBegun = FileTrees.bytes(received) > 0;
        if (bed.random().nextInt(3) == 0) {
            bed.linger(0, 500);
        } else {
            Await.until(
                    LivenessChecker.BOUND,
                    () -> FileTrees.bytes(received) == 0,
                    follower + " has not installed the snapshot that it receives");
            bed.linger(0, 2 * SYNC_MILLIS);
        }
        bed.nodes().kill(List.of(follower));
        long bytes = FileTrees.bytes(received);
        PowerLoss.Losses losses = bed.equipment().power().strike(bed.cluster(), List.of(follower), bed.random());
        return new Evidence(
                hasBegun,
                follower + (bytes > 0 ? " had received " + bytes + " bytes" : " had just replaced its snapshots") + "; "
                        + losses.pages() + " unsynced pages lost, " + losses.kept() + " kept");
    }
}
