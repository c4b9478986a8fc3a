// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.cluster;

import io.holdfast.cli.common.ClusterSubcommand;
import io.holdfast.protocol.v1.CollectGarbageRequest;
import io.holdfast.protocol.v1.GarbageCollected;
import java.time.Duration;
import picocli.CommandLine.Command;

/** Reclaims objects that only refer to each other. */
@Command(
        name = "gc",
        description =
                "Reclaims unused objects that refer to each other in a cycle. Other unused objects are reclaimed without this command. Clients are served meanwhile.")
public final class GarbageCommand extends ClusterSubcommand {
    @Override
    public Integer call() {
        GarbageCollected collected = callLeader(
                Duration.ofHours(1), admin -> admin.collectGarbage(CollectGarbageRequest.getDefaultInstance()));
        return print(
                "checked " + collected.getObjects() + " objects, reclaimed " + collected.getReclaimed(), collected);
    }
}
