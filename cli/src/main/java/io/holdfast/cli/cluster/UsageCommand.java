// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.cluster;

import io.holdfast.cli.common.ClusterSubcommand;
import io.holdfast.cli.common.TextTable;
import io.holdfast.cli.common.UnitFormat;
import io.holdfast.protocol.v1.GetUsageRequest;
import io.holdfast.protocol.v1.PrefixQuota;
import io.holdfast.protocol.v1.PrefixUsage;
import io.holdfast.protocol.v1.UsageReport;
import io.holdfast.server.remote.ClusterConnection;
import io.holdfast.server.remote.MemberConnection;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Shows the usage and the quotas of prefixes. */
@Command(name = "usage", description = "Shows the bytes, the objects and the quotas of name prefixes.")
public final class UsageCommand extends ClusterSubcommand {
    @Parameters(
            paramLabel = "PREFIX",
            arity = "0..1",
            description =
                    "Any prefix of names. Default: the whole cluster, each first segment of names such as 'billing/', and each prefix with a quota.")
    private @Nullable String prefix;

    @Override
    public Integer call() {
        List<PrefixUsage> prefixes;
        try (ClusterConnection cluster = connect()) {
            MemberConnection leader = cluster.leader(PATIENCE);
            prefixes = prefix == null ? overview(leader) : List.of(sum(leader, prefix));
        }
        if (prefixes.stream().anyMatch(PrefixUsage::getCounting)) {
            warn("the cluster is still counting older data, so some numbers are too low");
        }
        TextTable table = new TextTable("PREFIX", "BYTES", "BYTE QUOTA", "OBJECTS", "OBJECT QUOTA");
        for (PrefixUsage each : prefixes) {
            PrefixQuota quota = each.getQuota();
            table.row(
                    each.getPrefix().isEmpty() ? "(all)" : each.getPrefix(),
                    UnitFormat.bytes(each.getBytes()),
                    quota.hasBytes() ? UnitFormat.bytes(quota.getBytes()) : "-",
                    each.getObjects(),
                    quota.hasObjects() ? quota.getObjects() : "-");
        }
        return print(table, prefixes);
    }

    private List<PrefixUsage> overview(MemberConnection leader) {
        UsageReport report = report(leader, GetUsageRequest.newBuilder());
        if (report.getTruncated()) {
            warn("there are too many first segments to show all; name a prefix to see its usage");
        }
        return report.getPrefixesList();
    }

    private static PrefixUsage sum(MemberConnection leader, String prefix) {
        GetUsageRequest.Builder request = GetUsageRequest.newBuilder().setPrefix(prefix);
        UsageReport part = report(leader, request);
        PrefixUsage.Builder sum = part.getPrefixes(0).toBuilder();
        while (!part.getNext().isEmpty()) {
            part = report(leader, request.setAfter(part.getNext()));
            sum.setBytes(sum.getBytes() + part.getPrefixes(0).getBytes())
                    .setObjects(sum.getObjects() + part.getPrefixes(0).getObjects());
        }
        return sum.build();
    }

    private static UsageReport report(MemberConnection leader, GetUsageRequest.Builder request) {
        return leader.call(PATIENCE, admin -> admin.getUsage(request.build()));
    }
}
