// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.bounds;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.chaos.cluster.Await;
import io.holdfast.chaos.cluster.ClusterPlan;
import io.holdfast.chaos.cluster.ProcessCluster;
import io.holdfast.chaos.cluster.SystemFaults;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.errors.ResourceExhaustedException;
import io.holdfast.server.config.NodeConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A node whose simulated free space is just above {@code disk.critical}. */
@Tag("long")
@EnabledOnOs(OS.LINUX)
class NearlyFullDiskIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir
    private Path folder;

    private long writes;

    @Test
    void compactions_arePaused_andRunAgainBeforeTheStateMayGrow() throws IOException {
        SystemFaults faults = new SystemFaults(folder);
        try (ProcessCluster cluster =
                        ProcessCluster.start(faults.watching(ClusterPlan.of(1).shortLived()));
                HoldfastClient client = HoldfastClient.connect(cluster.addresses())) {
            String node = cluster.leader();
            NodeConfig config = cluster.config().forNode(node);
            Path store = config.self().data().resolve("store");
            SharedDict<Long, Long> dict = client.newDict(Long.class, Long.class);

            faults.setFreeSpace(node, config.disk().critical() + (10 << 20));
            Await.until(PATIENCE, () -> isPaused(store) && !accepts(dict), "compactions or writes continue");
            faults.heal();
            Await.until(PATIENCE, () -> accepts(dict), "the disk is still low");

            assertThat(isPaused(store)).isFalse();
            assertThat(cluster.endedByThemselves()).isEmpty();
        }
    }

    private boolean accepts(SharedDict<Long, Long> dict) {
        try {
            dict.put(++writes, 0L);
            return true;
        } catch (ResourceExhaustedException e) {
            return false;
        }
    }

    private static boolean isPaused(Path store) {
        return Await.answer(PATIENCE, () -> latestOptions(store), () -> store + " has no options")
                .contains("disable_auto_compactions=true");
    }

    private static Optional<String> latestOptions(Path store) {
        try (Stream<Path> files = Files.list(store)) {
            Optional<Path> latest = files.filter(file -> file.toString().matches(".*/OPTIONS-\\d+"))
                    .max(Comparator.naturalOrder());
            return latest.isEmpty() ? Optional.empty() : Optional.of(Files.readString(latest.get()));
        } catch (IOException e) {
            return Optional.empty(); // RocksDB has just replaced the file
        }
    }
}
