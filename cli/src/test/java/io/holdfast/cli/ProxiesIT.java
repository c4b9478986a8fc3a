// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.HoldfastClientBuilder;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.watch.Watch;
import io.holdfast.server.config.ConfigReader;
import io.holdfast.server.config.FreePorts;
import io.holdfast.server.node.LocalNodes;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the client behind real proxies, with the settings of the manual. It cannot reach the node directly. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ProxiesIT {
    private static final byte[] LARGE = new byte[(1 << 20) - 16];

    private final LocalNodes nodes = new LocalNodes();
    private final List<Process> proxies = new ArrayList<>();
    private final String node = FreePorts.next().toString();
    private final String closed = FreePorts.next().toString();
    private final String http = FreePorts.next().toString();
    private Path folder;

    @BeforeAll
    void start(@TempDir Path temporary) throws Exception {
        folder = temporary;
        Path file = Files.writeString(folder.resolve("holdfast.yaml"), """
                cluster: proxied
                sessions: {ttl: 60s, grace: 20s}
                disk: {low: 64MiB, critical: 16MiB}
                nodes:
                  n1: {client: {listen: "%s", advertise: "%s"}, raft: "%s", http: "%s", data: "%s"}
                """.formatted(
                        node, closed, FreePorts.next(), http, folder.resolve("data")));
        nodes.start(ConfigReader.read(file).forNode("n1"));
    }

    @AfterAll
    void stop() {
        proxies.forEach(proxy -> proxy.destroyForcibly().onExit().join());
        nodes.close();
    }

    private HoldfastClientBuilder behind(String proxy, UnaryOperator<String> change) throws IOException {
        Path program = Path.of("/usr/sbin", proxy);
        assumeTrue(Files.isExecutable(program), "there is no " + program);
        String address = FreePorts.next().toString();
        String settings = change.apply(Files.readString(Path.of("../docs/operations/proxies.md"))
                .replaceAll("(?s).*```" + proxy + "(.*?)```.*", "$1")
                .replace("*:4500", address)
                .replace("n2:4501", node)
                .replaceAll("n\\d:4501", closed));
        Path home = Files.createTempDirectory(folder, proxy);
        boolean isNginx = proxy.equals("nginx");
        Files.writeString(home.resolve("conf"), isNginx ? """
                daemon off; master_process off; pid pid; error_log stderr; events {}
                http { access_log off; client_body_temp_path a; proxy_temp_path b; fastcgi_temp_path c;
                uwsgi_temp_path d; scgi_temp_path e; %s }
                """.formatted(settings) : settings);
        String options = isNginx ? " -p . -e stderr -c conf" : " -n 100 -f conf";
        proxies.add(new ProcessBuilder((program + options).split(" "))
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("log").toFile())
                .start());
        return HoldfastClient.builder().addresses(address).ttl(Duration.ZERO);
    }

    @ParameterizedTest
    @ValueSource(strings = {"nginx", "haproxy"})
    void settingsOfTheManual_passLargeValuesAndWatches(String proxy) throws Exception {
        double before = plainStreams();
        try (HoldfastClient client = behind(proxy, settings -> settings).connect();
                Watch<String, Object> watch =
                        client.<String, Object>dict(proxy).changes().watch()) {
            client.dict(proxy).put("large", LARGE);

            assertThat(client.dict(proxy).get("large")).isEqualTo(LARGE);
            assertThat(watch.take()).hasSize(1);
            assertThat(plainStreams() > before).as("plain frames").isEqualTo(proxy.equals("haproxy"));
        }
    }

    private double plainStreams() throws IOException {
        try (InputStream page =
                URI.create("http://" + http + "/metrics").toURL().openStream()) {
            return Double.parseDouble(new String(page.readAllBytes(), UTF_8)
                    .replaceAll("(?s).*\nholdfast_streams_plain_total (\\S+).*", "$1"));
        }
    }

    @Test
    void callAboveTheLimitOfTheProxy_failsAlone_andNamesTheCause() throws Exception {
        try (HoldfastClient client = behind("nginx", settings -> settings.replace("client_max_body_size 0;", ""))
                .connect()) {
            SharedDict<String, Object> dict = client.dict("limited");
            LockHandle held = client.lock("kept").acquire();

            CompletableFuture<?> large = dict.putAsync("large", LARGE);
            IntStream.range(0, 20)
                    .mapToObj(key -> dict.putAsync("k" + key, new byte[300_000]))
                    .toList()
                    .forEach(CompletableFuture::join);

            assertThatThrownBy(large::join)
                    .hasCauseInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("client_max_body_size");
            assertThatThrownBy(() -> client.list("list").indexOf(LARGE)).hasMessageContaining("client_max_body_size");
            assertThat(dict.size()).isEqualTo(20);
            held.release();
        }
    }

    @Test
    void proxyWithoutANode_isReportedWithItsHttpStatus() throws IOException {
        try (HoldfastClient client = behind("nginx", settings -> settings.replace(node, closed))
                .connectTimeout(Duration.ofMillis(100))
                .connectLazily()) {
            Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .untilAsserted(
                            () -> assertThatThrownBy(client::newEvent).hasMessageContaining("HTTP status code 502"));
        }
    }
}
