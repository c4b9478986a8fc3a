// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.server.config.ConfigReader;
import io.holdfast.server.config.Endpoint;
import io.holdfast.server.config.FreePorts;
import io.holdfast.server.node.LocalNodes;
import io.holdfast.server.node.Polling;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the loads of {@code bench/run} for a moment on one node. */
@Tag("nightly")
@Timeout(120)
class LoadsIT {
    private static final LocalNodes NODES = new LocalNodes();
    private static final Endpoint CLIENT = FreePorts.next();

    @TempDir
    private Path results;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        String yaml =
                "cluster: loads\ndisk: {low: 2MiB, critical: 1MiB}\nnodes: {n1: {client: %s, raft: %s, http: %s, data: n1}}"
                        .formatted(CLIENT, FreePorts.next(), FreePorts.next());
        NODES.start(ConfigReader.read(Files.writeString(folder.resolve("holdfast.yaml"), yaml), "n1"));
        assertThat(Polling.within(
                        Duration.ofMinutes(1), () -> NODES.notReady("n1").isEmpty()))
                .isTrue();
    }

    @AfterAll
    static void stop() {
        NODES.close();
    }

    private int execute(String line) {
        return Main.commandLine().execute((line + " --connect " + CLIENT + " --results " + results).split(" "));
    }

    private String output() throws IOException {
        try (Stream<Path> files = Files.list(results)) {
            return Files.readString(files.findFirst().orElseThrow());
        }
    }

    @ParameterizedTest
    @EnumSource
    void load_completesCalls_inWholeGroups(Workload workload) throws IOException {
        assertThat(execute(workload + " --callers 3 --clients 2 --warmup 0s --time 500ms"))
                .isZero();

        int callers = workload == Workload.BARRIERS ? 16 : workload == Workload.PINGPONG ? 4 : 3;
        assertThat(output()).containsPattern(workload + " +" + callers + " +2 +[1-9]");
    }

    @Test
    void soak_reportsTheNode() throws IOException {
        assertThat(execute("soak --commands 100 --every 0")).isEqualTo(2);
        assertThat(execute("soak --commands 100 --every 50 --callers 4")).isZero();

        assertThat(output()).contains(" commands after ", "n1: leads, heap ");
    }

    @Test
    void failover_keepsItsSchedule_andTimesAMark() throws IOException {
        InputStream original = System.in;
        System.setIn(new ByteArrayInputStream(new byte[] {'x', '\n'}));
        try {
            assertThat(execute("failover --every 100ms --time 3s")).isZero();
        } finally {
            System.setIn(original);
        }

        assertThat(output()).contains("30 writes", "Mark 'x': a later put is acknowledged");
    }
}
