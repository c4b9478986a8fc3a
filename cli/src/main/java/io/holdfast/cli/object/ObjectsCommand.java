// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.object;

import io.holdfast.cli.common.ClusterSubcommand;
import io.holdfast.cli.common.ExitCode;
import io.holdfast.protocol.text.Printable;
import io.holdfast.protocol.v1.NamedObject;
import io.holdfast.protocol.v1.NamesAnswer;
import io.holdfast.protocol.v1.NamesQuery;
import io.holdfast.protocol.v1.Query;
import io.holdfast.server.remote.ClusterConnection;
import io.holdfast.server.remote.MemberConnection;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Lists the objects by name. It prints page by page, because there may be millions. */
@Command(
        name = "ls",
        aliases = "objects",
        description = "Lists the named objects in the order of their names, one on each line: kind, id and name.")
public final class ObjectsCommand extends ClusterSubcommand {
    private static final int PAGE = 1000;

    @Parameters(paramLabel = "PREFIX", arity = "0..1", description = "The beginning of the names. Default: all names.")
    private String prefix = "";

    @Override
    public Integer call() {
        try (ClusterConnection cluster = connect()) {
            MemberConnection leader = cluster.leader(PATIENCE);
            String after = "";
            do {
                NamesAnswer page = leader.read(Query.newBuilder()
                                .setNames(NamesQuery.newBuilder()
                                        .setPrefix(prefix)
                                        .setAfter(after)
                                        .setLimit(PAGE)))
                        .getNames();
                for (NamedObject object : page.getObjectsList()) {
                    print(
                            "%-15s %10d  %s"
                                    .formatted(
                                            InspectionText.kind(object.getKind()),
                                            object.getObject(),
                                            Printable.line(object.getName())),
                            object);
                }
                after = page.getNext();
            } while (!after.isEmpty());
        }
        return ExitCode.OK;
    }
}
