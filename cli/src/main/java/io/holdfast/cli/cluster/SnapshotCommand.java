// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.cluster;

import io.holdfast.cli.common.ClusterSubcommand;
import io.holdfast.protocol.v1.SnapshotTaken;
import io.holdfast.protocol.v1.TakeSnapshotRequest;
import io.holdfast.server.remote.ClusterConnection;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Takes a snapshot on one node. */
@Command(name = "snapshot", description = "Takes a snapshot on a node now, and purges the log before it.")
public final class SnapshotCommand extends ClusterSubcommand {
    @Parameters(paramLabel = "NODE", description = "The node that takes the snapshot.")
    private String node = "";

    @Override
    public Integer call() {
        try (ClusterConnection cluster = connect()) {
            SnapshotTaken taken = cluster.member(node)
                    .call(Duration.ofMinutes(2), admin -> admin.takeSnapshot(TakeSnapshotRequest.getDefaultInstance()));
            return print(node + " has a snapshot at index " + taken.getIndex(), taken);
        }
    }
}
