// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.stale;

import io.holdfast.chaos.cluster.Await;
import io.holdfast.chaos.cluster.ClusterPlan;
import io.holdfast.chaos.cluster.ProcessCluster;
import io.holdfast.chaos.cluster.RawSession;
import io.holdfast.chaos.network.Link;
import io.holdfast.chaos.network.ProxyNetwork;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.value.SharedValue;
import io.holdfast.client.value.Typecode;
import io.holdfast.server.raft.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Reads from deposed leaders. Each try isolates or suspends the leader, writes at its successor, and then reads at the
 * old leader. That node receives no other request, so a round decides about the read.
 */
public final class StaleReadRun {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    /** Makes the followers elect a successor after 500 ms. The old leader detects the fault after 800 ms or more. */
    private static final String ELECTIONS = "raft: {election-min: 200ms, election-max: 800ms}\n";

    /** Time for which an isolated leader may answer before its links are restored. */
    private static final long ISOLATED_MILLIS = 100;

    private final ProcessCluster cluster;
    private final ProxyNetwork network;
    private final List<String> violations = new ArrayList<>();
    private int exposed;

    /**
     * Result of a run.
     *
     * @param exposed the tries in which the stream of the old leader was still open for the read
     */
    public record Result(int tries, int exposed, List<String> violations) {}

    private StaleReadRun(ProcessCluster cluster, ProxyNetwork network) {
        this.cluster = cluster;
        this.network = network;
    }

    /** Makes that many tries in a new cluster, or ends after the first stale read. */
    public static Result run(int tries, Optional<RoundBug> bug) throws IOException {
        Path folder = Files.createTempDirectory("holdfast-stale-");
        try (ProxyNetwork network = new ProxyNetwork("127.0.0.1")) {
            ClusterPlan plan = ClusterPlan.of(3).shortLived().withSettings(ELECTIONS);
            try (ProcessCluster cluster = ProcessCluster.start(
                    bug.isEmpty() ? plan : plan.withClasses(bug.get().compile(folder)), network::advertise)) {
                cluster.keepFolder(bug.isEmpty()); // shows why a run failed
                Result result = new StaleReadRun(cluster, network).run(tries);
                cluster.keepFolder(bug.isEmpty() && !result.violations().isEmpty());
                return result;
            }
        } finally {
            FileTrees.delete(folder);
        }
    }

    private Result run(int tries) {
        int made = 0;
        while (made < tries && violations.isEmpty()) {
            cluster.awaitAllReady();
            attempt(made++ % 2 == 1);
        }
        return new Result(made, exposed, List.copyOf(violations));
    }

    private void attempt(boolean suspends) {
        try (RawSession pinned = sessionAtLeader(cluster.nodes())) {
            String leader = cluster.nodes().stream()
                    .filter(node -> address(node).equals(pinned.address()))
                    .findFirst()
                    .orElseThrow();
            List<String> others = cluster.nodes().stream()
                    .filter(node -> !node.equals(leader))
                    .toList();
            Written before = add(pinned.address());
            check(read(pinned, before), before);
            if (suspends) {
                cluster.stop(leader);
            } else {
                network.links(leader, others).forEach(Link::stall);
            }
            Written after = addAtLeader(others);
            exposed += pinned.isOpen() ? 1 : 0;
            CompletableFuture<Optional<Long>> answer = read(pinned, after);
            if (suspends) {
                cluster.cont(leader);
            } else {
                Await.pause(ISOLATED_MILLIS);
                network.heal();
            }
            check(answer, after);
        }
    }

    /** Acknowledged value of the counter. */
    private record Written(long object, long value) {}

    private Written addAtLeader(List<String> nodes) {
        try (RawSession found = sessionAtLeader(nodes)) {
            return add(found.address());
        }
    }

    /** Uses a new client, because an older one would send its requests to the old leader. */
    private static Written add(String address) {
        try (HoldfastClient client = HoldfastClient.connect(address)) {
            SharedValue<Long> counter = client.value("counter", Typecode.INT64, 0L);
            return new Written(counter.id(), counter.addAndGet(1L));
        }
    }

    private RawSession sessionAtLeader(List<String> nodes) {
        String addresses = nodes.stream().map(this::address).collect(Collectors.joining(","));
        return Await.answer(PATIENCE, () -> RawSession.atLeader(addresses), () -> "none of " + nodes + " leads");
    }

    private String address(String node) {
        return cluster.config().requireMember(node).client().toString();
    }

    private static CompletableFuture<Optional<Long>> read(RawSession session, Written counter) {
        CompletableFuture<Optional<Long>> answer = new CompletableFuture<>();
        session.read(counter.object(), answer::complete);
        return answer;
    }

    private void check(CompletableFuture<Optional<Long>> answer, Written earlier) {
        Await.until(PATIENCE, answer::isDone, "a node neither answers a read nor ends its stream");
        answer.join()
                .filter(value -> value < earlier.value())
                .ifPresent(value -> violations.add(
                        "A read returned " + value + " after " + earlier.value() + " was acknowledged."));
    }
}
