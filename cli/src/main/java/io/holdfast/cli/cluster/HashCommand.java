// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.cluster;

import com.google.protobuf.ByteString;
import io.grpc.Status;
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
import java.util.HashMap;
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
                "Computes the hash of each member's state after one entry of the log. Ends with 1 if the hashes differ, or if a member does not become ready.")
public final class HashCommand extends ClusterSubcommand {
    private static final Duration HASH_PATIENCE = Duration.ofSeconds(60);

    /** Time for a member that responds to become ready. */
    private static final Duration START_PATIENCE = Duration.ofSeconds(30);

    private static final int ATTEMPTS = 3;
    private static final long POLL_MILLIS = 200;

    @Override
    public Integer call() {
        try (ClusterConnection cluster = connect()) {
            cluster.leader(PATIENCE);
            for (int attempt = 1; ; attempt++) {
                List<MemberView> members = awaitReady(cluster);
                StateHashTicket ticket = cluster.ticket(PATIENCE);
                Map<String, StateHash> hashes = new LinkedHashMap<>();
                try {
                    members.stream()
                            .filter(MemberView::ready)
                            .map(MemberView::name)
                            .forEach(name -> hashes.put(
                                    name,
                                    cluster.member(name).call(HASH_PATIENCE, admin -> admin.getStateHash(ticket))));
                } catch (CommandFailedException e) {
                    // A member has no hash of an entry that it has received within a snapshot.
                    if (attempt < ATTEMPTS && Status.fromThrowable(e).getCode() == Status.Code.FAILED_PRECONDITION) {
                        continue;
                    }
                    throw e;
                }
                HashComparison comparison = new HashComparison(hashes.values(), version(cluster));
                print(ticket, hashes, comparison.usesComparable());
                return verdict(
                        comparison,
                        members.stream().filter(view -> !view.ready()).toList());
            }
        }
    }

    /**
     * Returns the voters when each was ready once, or when the time is over. A cluster has a leader before its last
     * member has started, and a busy member is not ready at every moment.
     */
    private List<MemberView> awaitReady(ClusterConnection cluster) {
        long start = System.nanoTime();
        Map<String, MemberView> ready = new HashMap<>();
        for (boolean isFirst = true; ; isFirst = false) {
            List<MemberView> voters = new ClusterReport(cluster.views(), config()).voters();
            voters.stream().filter(MemberView::ready).forEach(view -> ready.put(view.name(), view));
            List<MemberView> missing = voters.stream()
                    .filter(view -> !ready.containsKey(view.name()))
                    .toList();
            Duration patience =
                    missing.stream().anyMatch(view -> view.status().isPresent()) ? START_PATIENCE : PATIENCE;
            if (missing.isEmpty() || System.nanoTime() - start >= patience.toNanos()) {
                return voters.stream()
                        .map(view -> ready.getOrDefault(view.name(), view))
                        .toList();
            }
            if (isFirst) {
                warn("waiting for members: " + ClusterConnection.problems(missing));
            }
            ClusterConnection.sleep(POLL_MILLIS);
        }
    }

    private static int version(ClusterConnection cluster) {
        return cluster.views().stream()
                .flatMap(view -> view.status().stream())
                .mapToInt(NodeStatus::getClusterVersion)
                .reduce(ClusterVersions.FIRST, Math::max);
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
