// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.cluster;

import io.holdfast.cli.common.ClusterSubcommand;
import io.holdfast.cli.common.ExitCode;
import io.holdfast.cli.common.TextTable;
import io.holdfast.protocol.v1.StateHash;
import io.holdfast.protocol.v1.StateHashTicket;
import io.holdfast.server.remote.ClusterConnection;
import io.holdfast.server.remote.CommandFailedException;
import io.holdfast.server.remote.MemberView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import picocli.CommandLine.Command;

/** Compares the states of all members by their hashes. */
@Command(
        name = "hash",
        description =
                "Computes the hash of each member's state after one entry of the log. Ends with 1 if the hashes differ, or if a member is not ready.")
public final class HashCommand extends ClusterSubcommand {
    private static final Duration HASH_PATIENCE = Duration.ofSeconds(60);

    @Override
    public Integer call() {
        try (ClusterConnection cluster = connect()) {
            StateHashTicket ticket = cluster.ticket(PATIENCE);
            ClusterReport report = new ClusterReport(cluster.views(), config());
            Map<String, String> hashes = new TreeMap<>();
            List<MemberView> missing = new ArrayList<>();
            TextTable table = new TextTable("NODE", "INDEX", "ROWS", "SHA-256");
            for (MemberView view : report.voters()) {
                if (view.ready()) {
                    StateHash hash =
                            cluster.member(view.name()).call(HASH_PATIENCE, admin -> admin.getStateHash(ticket));
                    String digits = HexFormat.of().formatHex(hash.getSha256().toByteArray());
                    hashes.put(view.name(), digits);
                    table.row(view.name(), hash.getIndex(), hash.getRows(), digits);
                } else {
                    missing.add(view);
                }
            }
            print(table, Map.of("index", ticket.getIndex(), "sha256", hashes));
            return verdict(hashes, missing);
        }
    }

    private static int verdict(Map<String, String> hashes, List<MemberView> missing) {
        if (Set.copyOf(hashes.values()).size() > 1) {
            throw new CommandFailedException(
                    "the states of the nodes differ; this is a bug, so keep the data folders and report it");
        }
        if (!missing.isEmpty()) {
            throw new CommandFailedException("not compared: " + ClusterConnection.problems(missing));
        }
        return ExitCode.OK;
    }
}
