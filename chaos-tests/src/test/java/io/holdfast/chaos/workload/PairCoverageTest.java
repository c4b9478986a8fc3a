// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.chaos.checker.Findings;
import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.HistoryReader;
import io.holdfast.chaos.history.Operation;
import io.holdfast.chaos.model.Action;
import io.holdfast.chaos.model.Model;
import io.holdfast.chaos.model.Pair;
import io.holdfast.testing.HoldfastTestCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the workload {@code mixed} against one node, until each sort of observer has seen each cause of a change. */
@Tag("slow")
@Timeout(600)
@Tag("long")
class PairCoverageTest {
    /** The default needs about 150 steps, and some seeds more than 500. */
    private static final long SEED = Long.getLong("seed", 7);

    private static final int ROUNDS = 60;
    private static final int STEPS = 25;

    @Test
    void everyCause_reachesEveryObserver_asTheModelPredicts(@TempDir Path folder) throws Exception {
        Set<Pair> missing = Pair.all();
        try (HoldfastTestCluster cluster =
                        HoldfastTestCluster.builder().nodes(1).start();
                ObservedWorker worker =
                        new ObservedWorker(cluster.connectString(), new MixedWorkload(), folder, SEED)) {
            for (int round = 0; round < ROUNDS && !missing.isEmpty(); round++) {
                IntStream.range(0, STEPS).forEach(step -> worker.step());
                History history = HistoryReader.read(folder, System.nanoTime());
                assertThat(Findings.ofAll(history)).flatMap(Findings::examples).isEmpty();
                history.objects("mixed").forEach(scene -> removeObserved(scene, missing));
            }
        }
        assertThat(missing)
                .as("pairs that the workload has not reached; draw them in Actions")
                .isEmpty();
    }

    private static void removeObserved(List<Operation> scene, Set<Pair> missing) {
        Model model = new Model();
        Set<Pair> tested = Set.of();
        for (Operation each : scene) {
            if (each.is("act")) {
                tested = model.apply(Action.of(each.arguments())).pairs();
            }
            tested.stream()
                    .filter(pair -> each.is(pair.observer().view().name()))
                    .forEach(missing::remove);
        }
    }
}
