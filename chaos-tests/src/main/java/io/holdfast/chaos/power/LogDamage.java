// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.power;

import io.holdfast.chaos.cluster.Await;
import io.holdfast.chaos.cluster.ClusterFaultException;
import io.holdfast.chaos.cluster.ProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;

/** Damages acknowledged entries in the Raft logs of nodes, and checks that the nodes refuse to start. */
final class LogDamage {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final int PAGE = 4096;
    private static final String REFUSAL = " has a damaged Raft log: ";

    private final ProcessCluster cluster;
    private final Random random;

    /** @param cluster a cluster without writes, so that all entries of its logs are applied */
    LogDamage(ProcessCluster cluster, Random random) {
        this.cluster = cluster;
        this.random = random;
    }

    /**
     * Damages a log several times, and returns how often the node refused to start. Other results are violations. All
     * nodes run in the end.
     */
    int inflict(int times, List<String> violations) {
        int refused = 0;
        cluster.kill9All();
        for (int i = 0; i < times; i++) {
            String node = cluster.nodes().get(random.nextInt(cluster.nodes().size()));
            try {
                Path segment = lastSegment(cluster.config().requireMember(node).data());
                byte[] before = Files.readAllBytes(segment);
                String damage = damage(segment, before.clone());
                if (isRefused(node)) {
                    refused++;
                } else {
                    violations.add(node + " started although " + damage);
                }
                Files.write(segment, before);
            } catch (IOException e) {
                throw new ClusterFaultException("the log of " + node + " cannot be damaged: " + e.getMessage(), e);
            }
        }
        cluster.restartAll();
        cluster.awaitAllReady();
        return refused;
    }

    /** Restores the content that a page had before its sync, or changes one bit of it. */
    private String damage(Path segment, byte[] content) throws IOException {
        int end = content.length;
        while (content[end - 1] == 0) {
            end--;
        }
        int at = random.nextInt(end);
        String damage;
        if (random.nextBoolean()) {
            int page = at / PAGE * PAGE;
            Arrays.fill(content, page, Math.min(page + PAGE, content.length), (byte) 0);
            damage = "the page at " + page + " of " + segment + " was zeros";
        } else {
            content[at] ^= (byte) (1 << random.nextInt(8));
            damage = "a bit of the byte " + at + " of " + segment + " was flipped";
        }
        Files.write(segment, content);
        return damage;
    }

    private static Path lastSegment(Path data) throws IOException {
        try (Stream<Path> files = Files.walk(data.resolve("raft"))) {
            return files.filter(file -> file.getFileName().toString().matches("log_(inprogress_)?\\d+(-\\d+)?"))
                    .filter(file -> file.toFile().length() > PAGE)
                    .max(Comparator.comparingLong(file -> file.toFile().lastModified()))
                    .orElseThrow(() -> new IOException("there is no log in " + data));
        }
    }

    private boolean isRefused(String node) {
        cluster.restart(node);
        String outcome = Await.answer(
                PATIENCE,
                () -> Optional.of(cluster.endedByThemselves())
                        .filter(ended -> !ended.isEmpty())
                        .map(ended -> ended.get(0))
                        .or(() -> Optional.of("started")
                                .filter(started -> cluster.view(node).status().isPresent())),
                () -> node + " neither started nor ended");
        cluster.kill9(node);
        return outcome.contains(REFUSAL);
    }
}
