// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.holdfast.chaos.cluster.ClusterPlan;
import io.holdfast.chaos.cluster.ProcessCluster;
import io.holdfast.chaos.cluster.SystemCommand;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.errors.NoSuchObjectException;
import io.holdfast.client.queue.QueueOptions;
import io.holdfast.client.queue.SharedQueue;
import io.holdfast.server.config.MemberConfig;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the alerts and the dashboard with Prometheus. The small disk needs root. */
@Timeout(600)
class AlertsIT {
    private static final String SETTINGS = "disk: {low: 128MiB, critical: 8MiB}\nmetrics: {queues: jobs/}\n";

    @TempDir
    private Path folder;

    @BeforeAll
    static void requirePrometheus() {
        assumeTrue(succeeds("promtool", "--version"), "needs Prometheus");
    }

    @Test
    void rules_passTheirUnitTests() throws IOException {
        assertThat(SystemCommand.run("promtool", "check", "rules", Prometheus.DOCS + "/alerts.yaml"))
                .contains("SUCCESS");
        assertThat(SystemCommand.run("promtool", "test", "rules", Prometheus.DOCS + "/alerts-test.yaml"))
                .contains("SUCCESS");
    }

    @Test
    @Tag("nightly")
    void eachFault_firesItsAlertAndNoOther() throws Exception {
        try (ProcessCluster cluster =
                ProcessCluster.prepare(ClusterPlan.of(3).shortLived().withSettings(SETTINGS))) {
            MemberConfig node = cluster.config().requireMember("n3");
            assumeTrue(
                    succeeds(
                            "mount",
                            "-t",
                            "tmpfs",
                            "-o",
                            "size=256m",
                            "tmpfs",
                            Files.createDirectory(node.data()).toString()),
                    "needs root");
            try {
                cluster.restartAll();
                cluster.awaitAllReady();
                watch(cluster, node);
            } finally {
                cluster.kill9All();
                SystemCommand.run("umount", node.data().toString());
            }
        }
    }

    private void watch(ProcessCluster cluster, MemberConfig node) throws Exception {
        try (Prometheus prometheus = new Prometheus(cluster, folder)) {
            awaitCalm(prometheus);
            checkDashboard(cluster, prometheus);
            checkFormats(cluster.config().requireMember(cluster.leader()));

            cluster.stop(node.name());
            prometheus.awaitOnly("HoldfastNodeUnresponsive", node);
            prometheus.awaitSeries("holdfast_peer_lag_seconds{peer='n3'} > 3 and holdfast_peer_lag_entries > 0");
            cluster.cont(node.name());
            awaitCalm(prometheus);

            Path filler = Files.write(node.data().resolve("filler"), new byte[140 << 20]);
            prometheus.awaitOnly("HoldfastDiskLow", node);
            Files.delete(filler);
            awaitCalm(prometheus);

            cluster.kill9(node.name());
            prometheus.awaitOnly("HoldfastNodeDown", node);
            assertThat(prometheus.alerts("ALERTS"))
                    .as("including pending alerts")
                    .hasSize(1);
            assertThat(prometheus.alerts("max_over_time(ALERTS{alertstate='firing'}[1h])"))
                    .hasSize(3);
        }
    }

    private static void awaitCalm(Prometheus prometheus) {
        prometheus.awaitSeries("sum(holdfast_ready) == 3 and absent(ALERTS)");
    }

    private static void checkDashboard(ProcessCluster cluster, Prometheus prometheus) throws Exception {
        try (HoldfastClient client = HoldfastClient.connect(cluster.addresses())) {
            SharedQueue<String> queue = client.queue("jobs/mail", String.class, QueueOptions.DEFAULT.maxDeliveries(1));
            queue.putAll(List.of("a", "b", "c"));
            queue.receive().nack();
            assertThat(client.queue("unmetered").takeAsync()).isNotDone();
            assertThatThrownBy(() -> client.inspect("missing")).isInstanceOf(NoSuchObjectException.class);

            prometheus.awaitSeries("holdfast_queue_items{queue='jobs/mail'} == 2 and holdfast_queue_dead_letters == 1");
            prometheus.awaitSeries("holdfast_waiters == 1 and holdfast_oldest_wait_seconds > 0");
            assertThat(prometheus.query("holdfast_queue_items{queue='unmetered'}"))
                    .isEmpty();
            for (String expression : new ObjectMapper()
                    .readTree(Prometheus.DOCS.resolve("dashboard.json").toFile())
                    .findValuesAsText("expr")) {
                prometheus.awaitSeries(expression.replace("$job", "holdfast").replace("$__rate_interval", "5m"));
            }
            Pattern.compile("(holdfast|process)_\\w+")
                    .matcher(Files.readString(Prometheus.DOCS.resolve("alerts.yaml")))
                    .results()
                    .filter(metric -> !metric.group().startsWith("holdfast_tls_")) // this cluster has no TLS
                    .forEach(metric -> prometheus.awaitSeries(metric.group()));
        }
    }

    /** Requires both formats, and that the names of Holdfast's own metrics follow the conventions. */
    private void checkFormats(MemberConfig node) throws IOException {
        assertThat(scrape(node, "application/openmetrics-text"))
                .endsWith("# EOF\n")
                .contains("ratis_log_worker_");
        Path own = Files.write(
                folder.resolve("metrics"),
                scrape(node, "text/plain")
                        .lines()
                        .filter(line -> line.contains("holdfast_"))
                        .toList());
        assertThat(SystemCommand.run("sh", "-c", "promtool check metrics < " + own))
                .isBlank();
    }

    private static String scrape(MemberConfig node, String type) throws IOException {
        var connection =
                URI.create("http://" + node.http() + "/metrics").toURL().openConnection();
        connection.setRequestProperty("Accept", type);
        try (InputStream in = connection.getInputStream()) {
            assertThat(connection.getContentType()).startsWith(type);
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static boolean succeeds(String... command) {
        try {
            SystemCommand.run(command);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
