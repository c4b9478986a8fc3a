// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.server.config.FreePorts;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the process of a node that listens on a host name. A file is its name service. */
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class NodeNameIT {
    private static final String WAITING = "waiting for the host name of this node";

    @TempDir
    private Path folder;

    private Process process;
    private BufferedReader log;

    /** Starts the node without the options of the distribution, and waits until it has missed its name. */
    @BeforeEach
    void start() throws IOException {
        Path hosts = Files.writeString(folder.resolve("hosts"), "");
        Path config = Files.writeString(folder.resolve("holdfast.yaml"), """
                cluster: test
                nodes:
                  n1: {client: "own.invalid:%d", raft: "own.invalid:%d", http: "own.invalid:%d", data: n1}
                disk: {low: 64MiB, critical: 16MiB}
                """.formatted(
                        FreePorts.next().port(),
                        FreePorts.next().port(),
                        FreePorts.next().port()));
        Path security = Files.writeString(folder.resolve("java.security"), "networkaddress.cache.negative.ttl=-1\n");
        process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Djdk.net.hosts.file=" + hosts,
                        "-Djava.security.properties=" + security, // for ever, so that the test needs no clock
                        "-Dlogback.configurationFile=io/holdfast/conf/logback-node.xml",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "io.holdfast.cli.Main",
                        "node",
                        "--config",
                        config.toString(),
                        "--node",
                        "n1",
                        "--while-stdin-open")
                .redirectErrorStream(true)
                .start();
        log = process.inputReader(StandardCharsets.UTF_8);
        awaitLine(WAITING);
    }

    private void awaitLine(String text) throws IOException {
        List<String> before = new ArrayList<>();
        for (String line = log.readLine(); line == null || !line.contains(text); line = log.readLine()) {
            assertThat(line).as("the line '%s' after %s", text, before).isNotNull();
            before.add(line);
        }
    }

    @AfterEach
    void stop() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    @Test
    void node_starts_whenItsNameAppears() throws IOException {
        Files.writeString(folder.resolve("hosts"), "127.0.0.1 own.invalid\n");

        awaitLine("node is a member");
    }

    @Test
    void signal_endsTheWait_withoutAFailure() throws InterruptedException {
        process.toHandle().destroy();

        assertThat(process.waitFor()).isZero();
    }
}
