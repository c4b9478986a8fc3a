// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.api;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.holdfast.protocol.ClusterVersions;
import io.holdfast.server.api.Http.Answer;
import io.holdfast.server.api.Http.Caller;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.fixture.Configs;
import io.holdfast.server.fixture.LocalCluster;
import io.holdfast.server.fixture.LogCapture;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(240)
class HttpClusterIT {
    private static final String WAIT = "{'name':'l','create':{},'lease':'1h','timeout':'1h'}";

    @TempDir
    private Path folder;

    private static Caller at(LocalCluster cluster, String node) {
        return new Caller(cluster.configs().member(node).http());
    }

    @Test
    void upgrade_failover_andMinority() throws IOException {
        Configs configs = Configs.of("http", folder, 3)
                .electionMin(Duration.ofSeconds(1))
                .maxVersion("n3", ClusterVersions.CALLS - 1);
        try (LocalCluster cluster = new LocalCluster(configs).startAll().awaitReady()) {
            for (String node : configs.names()) {
                assertThat(at(cluster, node).key("k").post("lock/acquire", WAIT).error())
                        .isEqualTo("501 UNSUPPORTED");
            }
            cluster.stop("n3");
            configs.maxVersion("n3", ClusterVersions.LATEST);
            cluster.start("n3");
            Http.await("the version rises")
                    .until(() -> at(cluster, "n3").post("objects/names", "").status() == 200);
            failOver(cluster.awaitReady());
            cluster.requireEqualHashes();

            Caller alone = at(cluster, cluster.follower());
            try (Http watch = alone.watch("name=l")) {
                cluster.stop(cluster.leader());
                assertThat(watch.event()).doesNotContainKey("data");
            }
            try (Http read = alone.begin("objects/names", "");
                    Http watch = alone.watch("name=l")) {
                assertThat(watch.event()).containsKey("retry").doesNotContainKey("id");
                assertThat(read.answer().error()).isEqualTo("503 UNAVAILABLE");
            }
        }
    }

    private static void failOver(LocalCluster cluster) throws IOException {
        String leader = cluster.leader();
        Caller api = at(cluster, cluster.follower());
        Caller own = api.inSession("2m");
        Answer held = api.key("held").post("lock/acquire", WAIT);
        try (Http watch = at(cluster, leader).watch("name=l");
                Http lost = own.at(at(cluster, leader).node()).key("first").begin("lock/acquire", WAIT)) {
            String position = watch.block().get("id");
            api.awaitWaiters("l", 1);
            try (Http second = api.key("second").begin("lock/acquire", WAIT)) {
                api.awaitWaiters("l", 2);
                cluster.stop(leader);
                assertThat(lost.block()).isEmpty();
                api.awaitWaiters("l", 2);
                own.post("sessions/keep-alive", "").ok();
                assertThat(api.key("held").post("lock/acquire", WAIT)).isEqualTo(held);
                api.release(held).ok();
                Answer first = own.key("first").post("lock/acquire", WAIT);
                own.release(first).ok();
                assertThat(second.answer().status()).isIn(200, 202, 503);
                api.key("second").post("lock/acquire", WAIT).ok();
                cluster.awaitReady();
                try (Http resumed = api.with("Last-Event-ID: " + position).watch("name=l")) {
                    assertThat(resumed.event().get("id")).endsWith(":" + first.get("token"));
                }
            }
        }
    }

    @Test
    void callsThatAFollowerForwardsTogether_getTheirOwnAnswers() throws IOException {
        List<Http> calls = new ArrayList<>();
        try (LocalCluster cluster = new LocalCluster(
                        Configs.of("http", folder, 2).electionMin(Duration.ofSeconds(4)))
                .startAll()
                .awaitReady()) {
            Caller api = at(cluster, cluster.follower());
            int count = 3 * CallService.BATCH_CALLS;
            for (int i = 0; i < count; i++) {
                calls.add(api.begin("dict/put", "{'name':'d','create':{},'key':" + i + ",'value':'v" + i + "'}"));
            }
            for (Http call : calls) {
                call.answer().ok();
            }
            for (int i = 0; i < count; i++) { // the leader answers queries and commands at different times
                String body = "{'name':'d','key':" + i + "}";
                calls.get(i).write(api.request(i % 2 == 0 ? "POST /v1/dict/get" : "POST /v1/dict/remove", body));
            }
            for (int i = 0; i < count; i++) {
                assertThat(calls.get(i).answer().json().toString()).contains("\"v" + i + "\"");
            }
        } finally {
            for (Http each : calls) {
                each.close();
            }
        }
    }

    @Test
    @Tag("nightly")
    void healthAndReleases_areServed_while5000CallersWait() throws IOException {
        List<Http> waiting = new ArrayList<>();
        try (LocalCluster cluster = new LocalCluster(
                        Configs.of("http", folder, 2).electionMin(Duration.ofSeconds(4)))
                .startAll()
                .awaitReady()) {
            Caller api = at(cluster, cluster.follower());
            Answer held = api.key("held").post("lock/acquire", WAIT);
            int threads = Thread.activeCount();
            for (int i = 0; i < 5_000; i++) {
                waiting.add(api.key("w" + i).begin("lock/acquire", WAIT));
            }
            api.awaitWaiters("l", 5_000);
            for (String page : List.of("/health/live", "/health/ready", "/metrics")) {
                api.get(page).ok();
            }
            assertThat(Thread.activeCount() - threads).isLessThan(50);
            api.release(held).ok();
            api.awaitWaiters("l", 4_999);
        } finally {
            for (Http each : waiting) {
                each.close();
            }
        }
    }

    @Test
    void limitOfConnections_isNamed_andEndsWithThem() throws IOException {
        Configs configs = Configs.of("http", folder, 1)
                .counts(new NodeConfig.Counts(2, 2, 16, 1, 1, 9))
                .leases(Duration.ofMillis(300), Duration.ofMillis(100));
        try (LocalCluster cluster = new LocalCluster(configs).startAll().awaitReady()) {
            Caller api = at(cluster, "n1");
            try (Http one = api.key("k").begin("lock/acquire", WAIT);
                    Http two = api.begin("sessions/open", "")) {
                String hold = "{'hold':'" + one.answer().get("hold") + "'}";
                two.answer().ok();
                assertThat(api.post("objects/names", "").error())
                        .isEqualTo("429 RESOURCE_EXHAUSTED limits.connections");
                Http.await("the session expires")
                        .until(() -> api.get("/metrics").json().asText().contains("holdfast_sessions_expired_total 1"));
                one.write(api.request("POST /v1/lock/release", hold)).answer().ok(); // the shared one does not
            }
            Http.await("there is room")
                    .until(() -> api.post("objects/names", "").status() == 200);
        }
    }

    /** Options: {@code -Dinputs=1000000 -Dseed=7}. */
    @Test
    @Tag("nightly")
    @Timeout(3_600)
    void fuzzedRequests_causeNoFault() throws IOException {
        RandomJson inputs = new RandomJson(Long.getLong("seed", 1));
        List<Route> routes = List.copyOf(Route.ALL.values());
        try (LocalCluster cluster = new LocalCluster(Configs.of("http", folder, 1))
                        .startAll()
                        .awaitReady();
                LogCapture errors = new LogCapture("io", Level.ERROR)) {
            Caller api = at(cluster, "n1");
            for (long i = 0; i < Long.getLong("inputs", 10_000); ) {
                Caller own = api.inSession("5m");
                for (int left = 500; left > 0; left--, i++) {
                    Route route = inputs.pick(routes);
                    String body = inputs.request(route);
                    Caller caller = inputs.pick(List.of(api, own, own.key("k" + i)));
                    assertThat(caller.post(route.path(), body).status())
                            .as("%s %s %s", route.path(), body, errors.text())
                            .isIn(200, 400, 404, 409, 413, 429, 501);
                    if (left % 10 == 0) {
                        api.send(inputs.damage(api.request(
                                        inputs.pick(
                                                List.of("GET /v1/watch?prefix=&after=9", "POST /v1/" + route.path())),
                                        body)))
                                .close();
                    }
                }
                own.post("sessions/close", "").ok();
            }
            assertThat(errors.text()).isEmpty();
            assertThat(cluster.fatalErrors()).isEmpty();
        }
    }
}
