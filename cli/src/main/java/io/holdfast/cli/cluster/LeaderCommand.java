// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.cluster;

import io.holdfast.cli.common.ClusterSubcommand;
import io.holdfast.cli.common.CommandGroup;
import io.holdfast.protocol.v1.LeadershipTransferred;
import io.holdfast.protocol.v1.TransferLeadershipRequest;
import io.holdfast.server.remote.ClusterConnection;
import io.holdfast.server.remote.MemberConnection;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Changes the leader. */
@Command(
        name = "leader",
        description = "Transfers leadership to another node.",
        subcommands = LeaderCommand.Transfer.class)
public final class LeaderCommand extends CommandGroup {
    /** Transfers leadership to a member, or to any other member if the name is empty. */
    static LeadershipTransferred transfer(MemberConnection leader, String node) {
        return leader.call(
                Duration.ofMinutes(1),
                admin -> admin.transferLeadership(
                        TransferLeadershipRequest.newBuilder().setNode(node).build()));
    }

    @Command(
            name = "transfer",
            description = "Makes another node the leader, for example before maintenance of the leader's machine.")
    static final class Transfer extends ClusterSubcommand {
        @Parameters(
                paramLabel = "NODE",
                arity = "0..1",
                description = "The new leader. Default: the member that lags least.")
        private String node = "";

        @Override
        public Integer call() {
            try (ClusterConnection cluster = connect()) {
                MemberConnection leader = cluster.leader(PATIENCE);
                LeadershipTransferred now = transfer(leader, node);
                return print(
                        now.getLeader()
                                + (leader.name().equals(node) ? " leads already" : " leads, after " + leader.name()),
                        now);
            }
        }
    }
}
