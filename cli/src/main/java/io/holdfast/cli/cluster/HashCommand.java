// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.cluster;

import com.google.protobuf.ByteString;
import io.holdfast.cli.common.ClusterSubcommand;
import io.holdfast.cli.common.ExitCode;
import io.holdfast.cli.common.TextTable;
import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.v1.NodeStatus;
import io.holdfast.protocol.v1.StateHash;
import io.holdfast.protocol.v1.StateHashTicket;
import io.holdfast.server.remote.ClusterConnection;
import io.holdfast.server.remote.CommandFailedException;
import io.holdfast.server.remote.MemberView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
            Map<String, StateHash> hashes = new LinkedHashMap<>();
            List<MemberView> missing = new ArrayList<>();
            int version = ClusterVersions.FIRST;
            for (MemberView view : report.voters()) {
                if (view.ready()) {
                    hashes.put(
                            view.name(),
                            cluster.member(view.name()).call(HASH_PATIENCE, admin -> admin.getStateHash(ticket)));
                    version = Math.max(
                            version,
                            view.status().map(NodeStatus::getClusterVersion).orElse(0));
                } else {
                    missing.add(view);
                }
            }
            HashComparison comparison = new HashComparison(hashes.values(), version);
            print(ticket, hashes, comparison.usesComparable());
            return verdict(comparison, missing);
        }
    }

    private void print(StateHashTicket ticket, Map<String, StateHash> hashes, boolean comparable) {
        TextTable table = new TextTable("NODE", "INDEX", "ROWS", "SHA-256");
        Map<String, String> digitsByNode = new TreeMap<>();
        hashes.forEach((node, hash) -> {
            ByteString sha256 = comparable ? hash.getComparableSha256() : hash.getSha256();
            String digits = HexFormat.of().formatHex(sha256.toByteArray());
            digitsByNode.put(node, digits);
            table.row(node, hash.getIndex(), comparable ? hash.getComparableRows() : hash.getRows(), digits);
        });
        print(table, Map.of("index", ticket.getIndex(), "sha256", digitsByNode));
        if (comparable) {
            warn("These hashes leave out fields that releases write differently. Cluster version "
                    + ClusterVersions.EQUAL_REPLICAS + " makes them equal.");
        }
    }

    private static int verdict(HashComparison comparison, List<MemberView> missing) {
        comparison.problem().ifPresent(problem -> {
            throw new CommandFailedException(problem);
        });
        if (!missing.isEmpty()) {
            throw new CommandFailedException("not compared: " + ClusterConnection.problems(missing));
        }
        return ExitCode.OK;
    }
}
