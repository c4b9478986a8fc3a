// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.object;

import io.holdfast.cli.common.ClusterSubcommand;
import io.holdfast.protocol.v1.InspectQuery;
import io.holdfast.protocol.v1.Inspection;
import io.holdfast.protocol.v1.Query;
import io.holdfast.server.remote.ClusterConnection;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows the state of an object. */
@Command(
        name = "inspect",
        description = "Shows the state of an object: its kind, its parameters, its holder and its waiters.")
public final class InspectCommand extends ClusterSubcommand {
    @Parameters(paramLabel = "NAME", description = "The name of the object.")
    private String name = "";

    @Option(
            names = "--lock-key",
            paramLabel = "KEY",
            description = "Shows only this key of a lock table, with its waiters.")
    private String key = "";

    @Override
    public Integer call() {
        try (ClusterConnection cluster = connect()) {
            Inspection inspection = cluster.leader(PATIENCE)
                    .read(Query.newBuilder()
                            .setInspect(InspectQuery.newBuilder().setName(name).setKey(key)))
                    .getInspection();
            return print(InspectionText.of(inspection), inspection);
        }
    }
}
