// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.operations;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.holdfast.chaos.cluster.Await;
import io.holdfast.chaos.cluster.ProcessCluster;
import io.holdfast.server.config.FreePorts;
import io.holdfast.server.config.MemberConfig;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/** Process of Prometheus that scrapes a cluster every two seconds. Its alerts wait five seconds for each minute. */
final class Prometheus implements AutoCloseable {
    static final Path DOCS = Path.of("../docs/operations");

    private final String address = "127.0.0.1:" + FreePorts.next().port();
    private final Process process;

    Prometheus(ProcessCluster cluster, Path folder) throws IOException {
        String rules = Pattern.compile("for: (\\d+)m")
                .matcher(Files.readString(DOCS.resolve("alerts.yaml")))
                .replaceAll(minutes -> "for: " + 5 * Integer.parseInt(minutes.group(1)) + "s");
        Files.writeString(folder.resolve("alerts.yaml"), rules);
        Files.writeString(folder.resolve("prometheus.yaml"), """
                global: {scrape_interval: 2s, evaluation_interval: 1s}
                rule_files: [alerts.yaml]
                scrape_configs: [{job_name: holdfast, static_configs: [{targets: %s}]}]
                """.formatted(cluster.config().members().stream()
                .map(node -> "'" + node.http() + "'")
                .toList()));
        process = new ProcessBuilder(
                        "prometheus",
                        "--config.file=prometheus.yaml",
                        "--storage.tsdb.path=data",
                        "--web.listen-address=" + address)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("prometheus.log").toFile())
                .start();
    }

    /** Returns the series of an instant query; none while the process starts. */
    JsonNode query(String expression) {
        URI uri = URI.create(
                "http://" + address + "/api/v1/query?query=" + URLEncoder.encode(expression, StandardCharsets.UTF_8));
        try (InputStream in = uri.toURL().openStream()) {
            return new ObjectMapper().readTree(in).at("/data/result");
        } catch (IOException e) {
            return MissingNode.getInstance();
        }
    }

    void awaitSeries(String expression) {
        Await.until(Duration.ofMinutes(1), () -> !query(expression).isEmpty(), "no series for " + expression);
    }

    /** Waits until the alert fires for a node, and requires that no other alert fires meanwhile. */
    void awaitOnly(String alert, MemberConfig node) {
        Await.until(Operator.PATIENCE, () -> !firing().isEmpty(), alert + " does not fire");
        assertThat(firing()).containsExactly(alert + " " + node.http());
    }

    private List<String> firing() {
        return alerts("ALERTS{alertstate='firing'}");
    }

    /** Returns the name and the instance of each series. */
    List<String> alerts(String expression) {
        return query(expression)
                .valueStream()
                .map(series -> series.at("/metric/alertname").asText() + " "
                        + series.at("/metric/instance").asText())
                .toList();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
