// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.chaos.cluster.Await;
import io.holdfast.chaos.cluster.ConfigFile;
import io.holdfast.chaos.cluster.ProcessCluster;
import io.holdfast.cli.HoldfastCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Runs the command line in this process against a cluster of processes, and prints the time of each command. */
record Operator(ProcessCluster cluster) {
    static final Duration PATIENCE = Duration.ofMinutes(2);

    record Output(int code, String text) {}

    Output attempt(String line) {
        StringWriter text = new StringWriter();
        long began = System.nanoTime();
        boolean needsFile = !line.contains("--endpoints") && !line.startsWith("backup verify");
        int code = HoldfastCommand.commandLine()
                .setOut(new PrintWriter(text, true))
                .setErr(new PrintWriter(text, true))
                .execute((needsFile ? line + " --config " + cluster.config().file() : line).split(" "));
        System.out.printf("holdfast %s: code %d after %d ms%n", line, code, (System.nanoTime() - began) / 1_000_000);
        return new Output(code, text.toString());
    }

    /** Runs a command that must succeed, and returns its output. */
    String run(String line) {
        Output output = attempt(line);
        assertThat(output.code()).as("%s: %s", line, output.text()).isZero();
        return output.text();
    }

    /** Runs a command that must fail, and returns its output. */
    String refused(String line) {
        Output output = attempt(line);
        assertThat(output.code()).as("%s: %s", line, output.text()).isNotZero();
        return output.text();
    }

    /** Runs a command, kills a node as soon as the leader logs a step, and starts that node again. */
    void interrupt(String line, String step, String victim) {
        String leader = cluster.leader();
        int before = log(leader).length();
        CompletableFuture<Output> command = CompletableFuture.supplyAsync(() -> attempt(line));
        while (!command.isDone() && log(leader).indexOf(step, before) < 0) {
            Await.pause(1);
        }
        cluster.kill9(victim);
        start(victim);
        assertThat(log(leader).substring(before)).as("%s", command.join()).contains(step);
    }

    /** Rewrites the configuration with the first nodes of the cluster. Running nodes do not read it again. */
    void configure(int nodes, String settings) throws IOException {
        ConfigFile.write(cluster.config().file(), cluster.config().members().subList(0, nodes), settings);
    }

    /** Starts nodes, and waits until they respond. */
    void start(String... nodes) {
        Stream.of(nodes).forEach(cluster::restart);
        for (String node : nodes) {
            Await.answer(PATIENCE, () -> cluster.view(node).status(), () -> log(node));
        }
    }

    void awaitReady(String... nodes) {
        Stream.of(nodes).forEach(cluster::awaitReady);
    }

    void awaitLog(String node, String text) {
        Await.answer(PATIENCE, () -> Optional.of(log(node)).filter(log -> log.contains(text)), () -> log(node));
    }

    String log(String node) {
        try {
            return Files.readString(cluster.log(node), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
