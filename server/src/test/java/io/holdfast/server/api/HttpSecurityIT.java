// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import io.holdfast.protocol.v1.AccessChange;
import io.holdfast.protocol.v1.AccessChanged;
import io.holdfast.server.api.Http.Answer;
import io.holdfast.server.api.Http.Caller;
import io.holdfast.server.config.Endpoint;
import io.holdfast.server.config.SecurityConfig;
import io.holdfast.server.fixture.Configs;
import io.holdfast.server.fixture.LocalCluster;
import io.holdfast.server.remote.ClusterConnection;
import io.holdfast.server.remote.TrialAccess;
import io.holdfast.server.tls.TrialCertificates;
import io.holdfast.tls.TlsContext;
import io.holdfast.tls.TlsSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Calls a follower of a cluster with TLS and users. */
@Timeout(120)
@Tag("long")
class HttpSecurityIT {
    private static LocalCluster cluster;
    private static TrialCertificates certificates;
    private static ClusterConnection root;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        Configs configs = Configs.of("secure", folder, 2)
                .electionMin(Duration.ofSeconds(2))
                .quotas(new SecurityConfig.Quotas(0, 0, 0, 2, 0, 0));
        certificates = new TrialCertificates(folder.resolve("tls"));
        certificates.create(
                configs.members(),
                TrialAccess.CLIENTS,
                Instant.now().minusSeconds(3_600),
                Instant.now().plusSeconds(86_400));
        cluster =
                new LocalCluster(configs.tls(certificates.config())).startAll().awaitReady();
        root = ClusterConnection.to(List.of(cluster.client(cluster.leader())), TrialAccess.login(certificates, "root"));
        TrialAccess.enable(root);
        change("add_role: 'team'");
        for (String right : List.of("READ", "WRITE", "CREATE")) {
            change("grant { name: 'team' grants { name: 'team/' prefix: true right: RIGHT_" + right + " } }");
        }
        change("add_user { name: 'ann' add_roles: 'team' }");
        change("add_user { name: 'bob' add_roles: 'team' }");
        var _ = with(token("ann"));
    }

    @AfterAll
    static void stop() {
        root.close();
        cluster.close();
    }

    private static AccessChanged change(String text) throws IOException {
        return root.changeAccess(TextFormat.parse(text, AccessChange.class).toBuilder(), Http.PATIENCE);
    }

    private static AccessChanged token(String user) throws IOException {
        return change("add_token { ttl_millis: 3600000 user: '" + user + "' }");
    }

    private static Caller caller(TlsContext tls) {
        return new Caller(
                tls.jdk().getSocketFactory(),
                cluster.configs().member(cluster.follower()).http(),
                List.of());
    }

    private static Caller anonymous() {
        return caller(new TlsContext(TlsSettings.SYSTEM.trusting(certificates.ca())));
    }

    private static Caller with(AccessChanged token) {
        Caller caller = anonymous().with("Authorization: Bearer " + token.getToken());
        Http.await("the follower has the token")
                .until(() -> caller.post("objects/names", "").status() == 200);
        return caller;
    }

    private static void awaitAudit(String log, String line) {
        Path file = cluster.configs().member(cluster.leader()).data().resolve("audit/" + log + ".0.log");
        Http.await(line)
                .until(() ->
                        Pattern.compile(line).matcher(Files.readString(file)).find());
    }

    @Test
    void rights_quotas_audit_andMetrics_apply() throws IOException {
        Caller app = with(token("app"));
        Caller ann = with(token("ann"));
        app.post("event/set", "{'name':'secret','create':{}}").ok();
        assertThat(anonymous().post("objects/names", "").error()).isEqualTo("401 UNAUTHENTICATED");
        for (String name : List.of("secret", "absent")) {
            for (String path : List.of("event/is-set", "event/clear", "objects/delete")) {
                assertThat(ann.post(path, "{'name':'" + name + "'}").error()).isEqualTo("403 PERMISSION_DENIED");
            }
            assertThat(ann.post("transaction", "{'then':[{'op':'event/set','name':'" + name + "'}]}")
                            .status())
                    .isEqualTo(403);
            assertThat(ann.get("/v1/watch?name=" + name).status()).isEqualTo(403);
        }
        awaitAudit("refusals", "ann.*secret");
        app.post("objects/delete", "{'name':'secret'}").ok();
        awaitAudit("objects", "app.*Delete.*accepted.*secret");
        String session = "Holdfast-Session: " + ann.post("sessions/open", "").get("session");
        assertThat(app.with(session).post("sessions/keep-alive", "").status()).isEqualTo(410);
        assertThat(ann.post("sessions/open", "").error()).isEqualTo("429 RESOURCE_EXHAUSTED limits.sessions-per-user");
        assertThat(app.get("/metrics").json().asText()).contains("holdfast_http_requests_total{status=\"403\"}");
    }

    @Test
    void certificate_isNeverLentOrLost() throws IOException {
        Caller app = caller(TrialAccess.login(certificates, "app").context().orElseThrow());
        Endpoint leader = cluster.configs().member(cluster.leader()).http();
        assertThat(app.post("objects/names", "").headers())
                .containsEntry("Location", "https://" + leader + "/v1/objects/names");
        app.at(leader).post("objects/names", "").ok();
    }

    @Test
    void headerWithATab_reachesTheLeader() throws IOException {
        AccessChanged token = token("ann");
        with(token)
                .with("Authorization: Bearer \t" + token.getToken())
                .post("objects/names", "")
                .ok();
    }

    @Test
    void revokedToken_endsItsWatch_butNotTheHoldsOfItsUser() throws IOException {
        AccessChanged token = token("bob");
        Caller bob = with(token).inSession("2m");
        Answer held = bob.post("lock/acquire", "{'name':'team/l','create':{}}");
        try (Http watch = bob.watch("prefix=team/")) {
            change("revoke_token: " + token.getRevision());
            assertThat(bob.release(held).error()).isEqualTo("401 UNAUTHENTICATED");
            assertThat(watch.event()).containsEntry("event", "end");
        }
        bob.with(with(token("bob")).headers().get(0)).release(held).ok();
    }
}
