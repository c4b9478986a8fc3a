// SPDX-License-Identifier: Apache-2.0
package io.holdfast.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.HoldfastClientBuilder;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.server.config.FreePorts;
import io.holdfast.testing.HoldfastTestCluster;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses the relocated jar, on one class path with the plain server of the command line and the test cluster. */
class HoldfastNodeIT {
    private final CompletableFuture<HoldfastNodeException> failure = new CompletableFuture<>();

    @TempDir
    Path folder;

    private HoldfastNodeBuilder single() {
        return HoldfastNode.builder().single(folder.resolve("n1")).onFailure(failure::complete);
    }

    /** The jar has only a part of the library that hashes passwords. */
    private static void addUserWithPassword(Path file) {
        InputStream input = System.in;
        System.setIn(new ByteArrayInputStream("a long password\n".getBytes(StandardCharsets.UTF_8)));
        try {
            Tools.holdfast(file, "user", "add", "ada", "--password");
        } finally {
            System.setIn(input);
        }
    }

    private static String address() {
        return FreePorts.next().toString();
    }

    @Test
    @Tag("long")
    void singleNode_servesTheTools_besideATestCluster_andItsDataOpensInAProcess() throws Exception {
        Path file = folder.resolve("n1/holdfast.yaml");
        Path log = folder.resolve("node.log");
        ProcessBuilder command = new ProcessBuilder(Tools.java(
                        "io.holdfast.cli.Main",
                        "node",
                        "--config",
                        file.toString(),
                        "--node",
                        "n1",
                        "--while-stdin-open"))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        HoldfastClientBuilder clients;
        try (HoldfastNode node = single().start();
                HoldfastClient client = node.client().connect();
                HoldfastTestCluster other = HoldfastTestCluster.start()) {
            clients = node.client().connectTimeout(Tools.PATIENCE);
            client.dict("colours").put("sky", "blue");
            assertThat(other.connect().dict("colours").size()).isZero();
            assertThat(Tools.holdfast(file, "get", "colours")).contains("blue");
            Tools.holdfast(file, "backup", folder.resolve("state.backup").toString());
            addUserWithPassword(file);
            for (String path : List.of("/", "/preact.js", "/uplot.css", "/health/ready", "/api/v1/objects")) {
                assertThat(Tools.page(node, path)).as(path).startsWith("HTTP/1.1 200");
            }
            assertThat(Tools.page(node, "/metrics")).contains("holdfast_leader 1", "ratis_");
        }
        Process process = command.start();
        try (HoldfastClient client = clients.connect()) {
            assertThat(client.dict("colours").get("sky")).isEqualTo("blue");
            assertThatThrownBy(single()::start)
                    .hasMessageContaining(folder.resolve("n1") + " is used by another process");
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    @Test
    void directoryPortOrDisk_thatCannotBeUsed_isNamed() throws IOException {
        assertThatThrownBy(single().set("disk.low", "1024GiB").set("disk.critical", "1023GiB")::start)
                .hasMessageContaining("less than disk.critical");
        try (HoldfastNode node = single().start()) {
            assertThatThrownBy(single()::start).hasMessageContaining(folder.resolve("n1") + " is used by another node");
            if (Files.exists(Path.of("/proc/locks"))) {
                assertThat(Files.readString(Path.of("/proc/locks")))
                        .as("the refusal keeps the lock of the first node")
                        .contains(":" + Files.getAttribute(folder.resolve("n1/lock"), "unix:ino") + " ");
            }
            for (String port : List.of("client", "raft", "http")) {
                assertThatThrownBy(HoldfastNode.builder()
                                .single(folder.resolve("other"))
                                .set("nodes.n1." + port, node.connectString())::start)
                        .isInstanceOf(HoldfastNodeException.class)
                        .hasMessageContaining(port + " address " + node.connectString());
            }
        }
        assertThat(failure).isNotDone();
    }

    @Test
    void memberWithoutAMajority_starts_andCloses() {
        HoldfastNode node = HoldfastNode.builder()
                .member("a", folder)
                .peer("a", address(), address(), address())
                .peer("b", address(), address(), address())
                .peer("c", address(), address(), address())
                .start();
        assertThat(node.ready()).isNotDone();

        node.close();

        assertThatThrownBy(() -> Tools.result(node.ready())).hasMessageContaining("closed before it was ready");
        assertThat(node.failure()).isEmpty();
    }

    @Test
    void directoryOfAMember_isRefusedAsASingleNode() throws Exception {
        List<String> first = List.of(address(), address(), address());
        List<String> second = List.of(address(), address(), address());
        Function<String, HoldfastNode> member = name -> HoldfastNode.builder()
                .member(name, folder.resolve(name))
                .peer("n1", first.get(0), first.get(1), first.get(2))
                .peer("n2", second.get(0), second.get(1), second.get(2))
                .start();
        try (HoldfastNode one = member.apply("n1");
                HoldfastNode two = member.apply("n2")) {
            Tools.result(CompletableFuture.allOf(one.ready(), two.ready()));
        }

        assertThatThrownBy(single()::start)
                .hasMessageContaining(folder.resolve("n1") + " belongs to a cluster of several nodes");

        assertThat(folder.resolve("n1/holdfast.yaml")).doesNotExist();
        member.apply("n1").close();
    }

    @Test
    @Tag("nightly")
    void singleNode_movesAndGrowsToThree_andItsRemovalStopsIt() throws Exception {
        try (HoldfastNode node = single().start();
                HoldfastClient client = node.client().connect()) {
            client.dict("colours").put("sky", "blue");
        }
        StringBuilder yaml = new StringBuilder("cluster: holdfast\nnodes:\n");
        for (String name : List.of("n1", "n2", "n3")) {
            yaml.append("  %s: {client: %s, raft: %s, http: %s, data: $node}\n"
                    .formatted(name, address(), address(), address()));
        }
        Path file = Files.writeString(folder.resolve("three.yaml"), yaml);
        try (HoldfastNode first = HoldfastNode.builder()
                        .config(file, "n1")
                        .onFailure(failure::complete)
                        .start();
                HoldfastNode second = HoldfastNode.builder().config(file, "n2").start();
                HoldfastNode third = HoldfastNode.builder().config(file, "n3").start()) {
            Tools.result(first.ready());
            Tools.holdfast(file, "member", "add", "n2");
            Tools.holdfast(file, "member", "add", "n3");
            Tools.result(CompletableFuture.allOf(second.ready(), third.ready()));
            assertThat(Tools.holdfast(file, "member", "list", "--output", "json"))
                    .contains(first.connectString().split(",", -1));

            Tools.holdfast(file, "member", "remove", "n1");

            assertThat(Tools.result(failure)).hasMessageContaining("removed from the cluster");
            try (HoldfastClient client = third.client().connect()) {
                assertThat(client.dict("colours").put("sky", "grey")).isEqualTo("blue");
            }
        }
    }

    @Test
    void failedStore_stopsTheNode_beforeTheHandlerRuns_andLosesNothing() throws Exception {
        Writer writer = new Writer(500_000);
        try (HoldfastNode node = single().start();
                HoldfastClient client = node.client().connect()) {
            SharedDict<Long, byte[]> entries = writer.begin(client);
            CompletableFuture<Throwable> answer =
                    failure.thenApply(any -> catchThrowable(() -> Tools.page(node, "/health/live")));
            Files.move(folder.resolve("n1/store"), folder.resolve("lost"));

            writer.writeUntil(entries, failure);

            assertThat(Tools.result(failure)).hasMessageContaining("store");
            assertThat(Tools.result(answer)).isInstanceOf(ConnectException.class);
            assertThat(node.isReady()).isFalse();
            writer.requireAllAfterRestart(single());
        }
    }

    @Test
    void errorInAThreadOfRatis_stopsTheNode_andTheHandlerMayCloseIt() throws Exception {
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        try (HoldfastNode node = single().start()) {
            CompletableFuture<Void> closed = failure.thenRun(node::close);
            Thread applier = Thread.getAllStackTraces().keySet().stream()
                    .filter(thread ->
                            !before.contains(thread) && thread.getName().endsWith("StateMachineUpdater"))
                    .findFirst()
                    .orElseThrow();
            Error full = new OutOfMemoryError("seeded");

            applier.getUncaughtExceptionHandler().uncaughtException(applier, full);

            assertThat(node.isReady()).isFalse();
            Tools.result(closed);
            assertThat(node.failure().orElseThrow()).hasCause(full);
        }
    }

    @Test
    void jar_hasOnlyItsOwnPackages() throws Exception {
        Path jar = Path.of(HoldfastNode.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        assumeTrue(Files.isRegularFile(jar), "the classes are not packaged");
        try (JarFile entries = new JarFile(jar.toFile())) {
            assertThat(entries.stream().map(JarEntry::getName))
                    .filteredOn(
                            name -> !name.matches(
                                    ".*/|io/holdfast/(embedded|client/shaded)/.*|META-INF/([^/]*|licenses/.*|services/io.holdfast.*)"))
                    .isEmpty();
        }
    }
}
