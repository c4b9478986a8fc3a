// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.chaos.heap.load.WaitKind;
import io.holdfast.chaos.heap.load.Waits;
import io.holdfast.chaos.part.Parts;
import io.holdfast.client.ratelimiter.SharedRateLimiter;
import io.holdfast.testing.HoldfastTestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the scripts with the Java API, and the requests that the workloads send to a node with the protocol. */
@Tag("slow")
@Tag("long")
class CoverageTest {

    /** Only the gateway writes this command; clients must not send it. */
    private static final String EXEMPT = "command.refused";

    /** Maximum number of steps of a workload. */
    private static final int STEPS = 100;

    /** Time after which a workload begins no further step. */
    private static final Duration PATIENCE = Duration.ofSeconds(2);

    private static HoldfastTestCluster cluster;

    @BeforeAll
    static void start() {
        cluster = HoldfastTestCluster.builder()
                .nodes(1)
                .grace(Duration.ofMillis(500))
                .start();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void everyMethodOfAFacade_isCalledByAScript() throws Exception {
        assertThat(Facades.notCalledBy(Parts.instances(Script.class)))
                .as("methods of the Java API; call them in a class *Script of the package workload")
                .isEmpty();
        assertThat(Facades.notCalledBy(List.of(new EventScript())))
                .contains("SharedLatch.await")
                .doesNotContain("SharedEvent.await");
    }

    @Test
    void everyFacadeThatWaits_hasAWaitKind() {
        Stream<Class<?>> waiting = Facades.all()
                .filter(facade -> facade != SharedRateLimiter.class) // it waits in the client
                .filter(facade -> Stream.of(facade.getMethods())
                        .anyMatch(method -> List.of(method.getExceptionTypes()).contains(InterruptedException.class)));

        assertThat(Waits.all()).<Class<?>>map(WaitKind::facade).hasSameElementsAs(waiting.toList());
    }

    @Test
    void everyOperationAndOption_isSentByAWorkload_andJudgedByARule(@TempDir Path folder) throws Exception {
        Set<String> missing = Features.all();
        missing.removeIf(feature -> feature.startsWith(EXEMPT));
        Set<String> sent = new TreeSet<>();
        // The scripts come first, so the other workloads run only while a feature is missing. These include the
        // scripts again, because a slow machine may end a trial early.
        List<Workload> workloads = new ArrayList<>(Parts.all(Workload.class));
        workloads.removeIf(ScenarioWorkload.class::isInstance); // the presets alone must cover the protocol
        workloads.add(0, new ModelWorkload());
        for (int i = 0; i < workloads.size() && !missing.isEmpty(); i++) {
            try (ObservedWorker worker =
                    new ObservedWorker(cluster.connectString(), workloads.get(i), folder.resolve("run" + i))) {
                run(worker, workloads.get(i));
                worker.removeJudged(missing);
                worker.sent().forEach(sent::add);
            }
        }

        assertThat(missing)
                .map(feature -> feature + (sent.contains(feature) ? ": no rule judges it" : ": no workload sends it"))
                .as("features of the protocol; use them in a class *Script of the package workload")
                .isEmpty();
    }

    private static void run(ObservedWorker worker, Workload workload) {
        if (workload instanceof ModelWorkload) {
            Parts.instances(Script.class).forEach(script -> worker.step());
            return;
        }
        long began = System.nanoTime();
        for (int i = 0; i < STEPS && System.nanoTime() - began < PATIENCE.toNanos(); i++) {
            worker.step();
        }
    }

    @Test
    void featureThatIsNotSent_orNotJudged_staysMissing(@TempDir Path folder) throws Exception {
        Set<String> missing = Features.all();
        String judged = "command.value.add_and_get.delta";
        try (ObservedWorker worker = new ObservedWorker(cluster.connectString(), new CounterWorkload(), folder)) {
            for (int i = 0; i < STEPS && missing.contains(judged); i++) { // a step may lose its session
                worker.step();
                worker.removeJudged(missing);
            }

            assertThat(worker.sent()).contains("parameters.value.typecode");
        }
        assertThat(missing)
                .contains("parameters.value.typecode", "command.value.guards", "command.dict.put.ttl_nanos")
                .doesNotContain(judged);
    }
}
