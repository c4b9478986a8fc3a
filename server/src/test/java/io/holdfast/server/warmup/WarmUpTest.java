// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.warmup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.holdfast.server.config.ClusterConfig;
import io.holdfast.server.config.ConfigReader;
import io.holdfast.server.config.Endpoint;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.config.TlsConfig;
import io.holdfast.server.tls.CertificateAuthority;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WarmUpTest {
    private static final Duration LONG = Duration.ofMinutes(2);
    private static final long MILLI = 1_000_000;

    @TempDir
    private Path data;

    private NodeConfig config(Map<String, String> environment) throws IOException {
        return config("", environment);
    }

    private NodeConfig config(String settings, Map<String, String> environment) throws IOException {
        String yaml = settings + "cluster: c\nnodes: {n1: "
                + "{client: 127.0.0.1:4501, raft: 127.0.0.1:4502, http: 127.0.0.1:4503, data: .}}";
        return ConfigReader.check(Files.writeString(data.resolve("c.yaml"), yaml), environment, Optional.empty())
                .config()
                .forNode("n1");
    }

    private NodeConfig configWithTls(String port) throws IOException {
        CertificateAuthority ca = new CertificateAuthority("c");
        CertificateAuthority.writeCertificates(
                data.resolve("ca.pem"), List.of(ca.own().certificate()));
        ca.issue("n1", List.of("127.0.0.1"), Duration.ofDays(1)).write(data, "n1");
        return config("tls: {" + port + ": {certificate: n1.pem, key: n1.key, ca: ca.pem}}\n", Map.of());
    }

    private ClusterConfig scratchOf(NodeConfig node, boolean hasAuthentication) throws IOException {
        new WarmUp(node, () -> true, () -> hasAuthentication, () -> 0)
                .newCluster()
                .close();
        return ConfigReader.read(data.resolve(WarmUp.FOLDER).resolve("scratch.yaml"));
    }

    private static Stream<String> hosts(ClusterConfig cluster) {
        return cluster.members().stream()
                .flatMap(node -> Stream.of(node.client(), node.raft(), node.http()))
                .map(Endpoint::host);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("slow")
    void warmUp_runsItsRounds_andLeavesNothing(boolean hasTls) throws IOException {
        NodeConfig node = hasTls ? configWithTls("raft") : config(Map.of());
        System.gc(); // the garbage of other tests must not look like a full heap

        int rounds = WarmUp.ROUNDS_PER_SESSION + 3;
        assertThat(WarmUp.isGrpc(rounds - 1, rounds))
                .as("both transports are used")
                .isTrue();

        assertThat(new WarmUp(node, () -> true, () -> false, () -> 0).run(LONG, rounds))
                .isEqualTo(rounds);

        assertThat(data.resolve(WarmUp.FOLDER)).doesNotExist();
        await().atMost(LONG)
                .untilAsserted(() -> assertThat(Thread.getAllStackTraces().keySet())
                        .noneMatch(thread -> thread.getName().contains(WarmUp.MARK)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"client", "raft", "http", "authentication"})
    void allScratchPorts_requireACertificate_ifTheNodeHasAnyProtection(String protection) throws IOException {
        ClusterConfig scratch = protection.equals("authentication")
                ? scratchOf(config(Map.of()), true)
                : scratchOf(configWithTls(protection), false);

        assertThat(hosts(scratch)).containsOnly("127.0.0.1");
        assertThat(scratch.security().tls().values())
                .hasSize(3)
                .allMatch(tls -> tls.clientCertificates() == TlsConfig.ClientCertificates.REQUIRED);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void scratchPorts_ofAnOpenNode_haveNoTls_butAnAddressOfTheirOwn() throws IOException {
        ClusterConfig scratch = scratchOf(config(Map.of()), false);

        assertThat(scratch.security().tls()).isEmpty();
        assertThat(scratch.security().httpApi().enabled()).contains(false);
        assertThat(hosts(scratch)).allMatch(host -> host.startsWith("127.") && !host.startsWith("127.0."));
    }

    @Test
    @Tag("slow")
    @EnabledOnOs(OS.LINUX)
    void authentication_endsAWarmUpWithOpenPorts() throws IOException {
        System.gc(); // the garbage of other tests must not look like a full heap
        Path written = data.resolve(WarmUp.FOLDER).resolve("scratch.yaml");
        AtomicBoolean isEnabled = new AtomicBoolean();
        BooleanSupplier afterTheStart = () -> {
            isEnabled.set(Files.exists(written));
            return isEnabled.get();
        };

        assertThat(new WarmUp(config(Map.of()), () -> true, afterTheStart, () -> 0).run(LONG, 1))
                .isZero();

        assertThat(isEnabled).isTrue();
    }

    @Test
    @Tag("slow")
    void scratchCluster_getsOtherPorts_ifOneIsTaken() throws Exception {
        Path folder = data.resolve(WarmUp.FOLDER);
        List<Endpoint> ports = new ArrayList<>();
        try (ServerSocket other = new ServerSocket()) {
            WarmUp.Clusters clusters = () -> {
                ScratchCluster cluster = new ScratchCluster(folder, "scratch", Optional.empty());
                ports.add(ConfigReader.read(folder.resolve("scratch.yaml"))
                        .requireMember("scratch-b")
                        .raft());
                if (!other.isBound()) {
                    other.bind(ports.get(0).resolve());
                }
                return cluster;
            };
            new WarmUp(config(Map.of()), () -> true, () -> false, () -> 0)
                    .startCluster(clusters)
                    .close();
        }
        assertThat(ports).hasSizeGreaterThan(1);
    }

    @ParameterizedTest
    @CsvSource({"HOLDFAST_WARM_UP, off", "HOLDFAST_MEMORY, 768MiB", "HOLDFAST_CONF_DISK_LOW, 1024GiB"})
    void nodeWithoutRoom_onlyDeletesTheFilesOfAKilledProcess(String variable, String value) throws IOException {
        assumeTrue(data.toFile().getUsableSpace() < 1L << 40);
        Map<String, String> environment = Map.of(variable, value);
        Files.createDirectories(data.resolve(WarmUp.FOLDER).resolve("left"));

        assertThat(new WarmUp(config(environment), () -> true, () -> false, () -> 0).run(WarmUp.limit(environment), 1))
                .isZero();

        assertThat(data.resolve(WarmUp.FOLDER)).doesNotExist();
    }

    @Test
    void grpc_beginsEarly_butGetsMostOfItsRoundsInTheSecondHalf() {
        List<Integer> rounds = IntStream.range(0, WarmUp.ROUNDS)
                .filter(round -> WarmUp.isGrpc(round, WarmUp.ROUNDS))
                .boxed()
                .toList();

        assertThat(rounds).hasSizeBetween(WarmUp.ROUNDS / 4, WarmUp.ROUNDS / 3);
        assertThat(rounds.get(0)).isBetween(1, WarmUp.ROUNDS / 20);
        assertThat(rounds).filteredOn(round -> round < WarmUp.ROUNDS / 2).hasSizeLessThan(rounds.size() / 5);
    }

    @Test
    void realRequests_pauseIt_andManyEndIt() {
        WarmUpPace pace = new WarmUpPace(0, LONG, 7_000);

        assertThat(pace.next(0, 7_000)).isEqualTo(WarmUpPace.Step.RUN);
        assertThat(pace.next(MILLI, 7_002)).isEqualTo(WarmUpPace.Step.PAUSE);
        assertThat(pace.next(10 * MILLI, 7_002)).isEqualTo(WarmUpPace.Step.PAUSE);
        assertThat(pace.next(11 * MILLI, 7_002)).isEqualTo(WarmUpPace.Step.RUN);
        assertThat(pace.next(12 * MILLI, 7_300)).isEqualTo(WarmUpPace.Step.END);
        assertThat(new WarmUpPace(0, LONG, 0).next(LONG.toNanos(), 0)).isEqualTo(WarmUpPace.Step.END);
    }

    @ParameterizedTest
    @ValueSource(strings = {"soon", "-1s", "11m"})
    void wrongLimit_isRefused(String text) {
        assertThatThrownBy(() -> WarmUp.limit(Map.of(WarmUp.VARIABLE, text)))
                .hasMessageContaining("HOLDFAST_WARM_UP is '" + text + "'");
    }
}
