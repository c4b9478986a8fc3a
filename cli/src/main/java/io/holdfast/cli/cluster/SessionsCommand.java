// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.cluster;

import io.holdfast.cli.common.ClusterSubcommand;
import io.holdfast.cli.common.CommandGroup;
import io.holdfast.cli.common.TextTable;
import io.holdfast.cli.common.UnitFormat;
import io.holdfast.protocol.v1.EndSessionRequest;
import io.holdfast.protocol.v1.EndSessionResponse;
import io.holdfast.protocol.v1.ListSessionsRequest;
import io.holdfast.protocol.v1.SessionSummary;
import io.holdfast.server.remote.ClusterConnection;
import io.holdfast.server.remote.CommandFailedException;
import io.holdfast.server.remote.MemberConnection;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Lists and ends sessions. */
@Command(
        name = "sessions",
        description = "Lists the sessions of clients, or ends one.",
        subcommands = {SessionsCommand.Listing.class, SessionsCommand.End.class})
public final class SessionsCommand extends CommandGroup {
    @Command(name = "list", description = "Shows each session with the number of its holdings, handles and waits.")
    static final class Listing extends ClusterSubcommand {
        @Override
        public Integer call() {
            TextTable table = new TextTable(
                    "SESSION", "USER", "CLIENT", "HOST", "TTL", "HOLDINGS", "HANDLES", "WAITS", "OLDEST WAIT");
            try (ClusterConnection cluster = connect()) {
                MemberConnection leader = cluster.leader(PATIENCE);
                Stream<SessionSummary> sessions = Stream.iterate(
                                page(leader, 0),
                                page -> !page.isEmpty(),
                                page -> page(leader, page.get(page.size() - 1).getSession()))
                        .flatMap(List::stream);
                return printRows(table, sessions.iterator(), each -> addRow(table, each));
            }
        }

        private static void addRow(TextTable table, SessionSummary each) {
            table.row(
                    each.getSession(),
                    each.getUser().isEmpty() ? "-" : each.getUser(),
                    each.getClientName(),
                    each.getHost(),
                    UnitFormat.seconds(each.getTtlNanos()),
                    each.getHoldings(),
                    each.getHandles(),
                    each.getWaits(),
                    each.getWaits() == 0 ? "-" : UnitFormat.seconds(each.getOldestWaitNanos()));
        }

        private static List<SessionSummary> page(MemberConnection leader, long after) {
            return leader.call(
                            PATIENCE,
                            admin -> admin.listSessions(ListSessionsRequest.newBuilder()
                                    .setAfter(after)
                                    .build()))
                    .getSessionsList();
        }
    }

    @Command(
            name = "end",
            description = {
                "Ends a session as if it had expired, and releases everything that it holds.",
                "Its client may continue to work until it notices. Only fencing tokens protect against that."
            })
    static final class End extends ClusterSubcommand {
        @Parameters(paramLabel = "SESSION", description = "The id of the session.")
        private long session;

        @Override
        public Integer call() {
            EndSessionResponse response = callLeader(
                    Duration.ofMinutes(1),
                    admin -> admin.endSession(
                            EndSessionRequest.newBuilder().setSession(session).build()));
            if (!response.getEnded()) {
                throw new CommandFailedException("there is no session " + session + "; 'sessions list' shows all");
            }
            return print("session " + session + " has ended", response);
        }
    }
}
