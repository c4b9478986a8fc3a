// SPDX-License-Identifier: Apache-2.0
package io.holdfast.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.ConnectionState;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.value.SharedValue;
import io.holdfast.client.value.Typecode;
import io.holdfast.contract.Await;
import io.holdfast.server.config.Endpoint;
import io.holdfast.server.config.MemberConfig;
import io.holdfast.server.remote.TrialAccess;
import io.holdfast.server.tls.TrialCertificates;
import io.holdfast.tls.TlsContext;
import io.holdfast.tls.TlsSettings;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Replaces both CAs and all certificates while a client adds to a counter, in the steps of the documentation. */
@Timeout(300)
@Tag("long")
class RotationIT {
    private final AtomicLong added = new AtomicLong();

    @Test
    void wholeCa_isRotatedUnderLoad(@TempDir Path next) throws Exception {
        try (HoldfastTestCluster cluster =
                HoldfastTestCluster.builder().nodes(3).secure(true).start()) {
            Path files = TestConfig.certificates(cluster.folder()).folder();
            createCertificates(next);
            List<ConnectionState> states = new CopyOnWriteArrayList<>();
            HoldfastClient client = cluster.connect(builder -> builder.addListener((now, before) -> states.add(now)));
            long session = client.sessionId();
            SharedValue<Long> counter = client.value("counter", Typecode.INT64, 0L);
            AtomicBoolean stopping = new AtomicBoolean();
            CompletableFuture<Void> load = CompletableFuture.runAsync(
                    () -> {
                        while (!stopping.get()) {
                            assertThat(counter.addAndGet(1L)).isEqualTo(added.incrementAndGet());
                        }
                    },
                    task -> new Thread(task).start());

            for (String ca : List.of("ca.pem", "raft-ca.pem")) {
                Files.writeString(files.resolve(ca), Files.readString(next.resolve(ca)), StandardOpenOption.APPEND);
            }
            requireNewConnections(cluster, load);
            copy(next, files, "{node,client}-*");
            requireNewConnections(cluster, load);
            copy(next, files, "*ca.pem");
            requireNewConnections(cluster, load);
            assertThat(states).doesNotContain(ConnectionState.LOST);

            // The follower reconnects to nodes that were never restarted. Then the client needs a new connection, too.
            int follower = cluster.leader() % 3 + 1;
            cluster.stopNode(follower);
            cluster.restartNode(follower);
            cluster.stopNode(cluster.leader());
            awaitProgress(load);
            stopping.set(true);
            load.get();
            assertThat(client.sessionId()).isEqualTo(session);
            cluster.requireEqualStates();
        }
    }

    private static void createCertificates(Path folder) throws IOException {
        Endpoint local = new Endpoint("127.0.0.1", 1);
        List<MemberConfig> nodes = Stream.of("n1", "n2", "n3")
                .map(name -> new MemberConfig(name, local, local, local, folder))
                .toList();
        Instant now = Instant.now();
        new TrialCertificates(folder)
                .create(nodes, TrialAccess.CLIENTS, now.minusSeconds(60), now.plus(Duration.ofDays(1)));
    }

    private static void copy(Path from, Path to, String glob) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(from, glob)) {
            for (Path file : files) {
                Files.write(to.resolve(file.getFileName()), Files.readAllBytes(file));
            }
        }
    }

    /** Connects to the client port and the HTTP ports with the present files. */
    private void requireNewConnections(HoldfastTestCluster cluster, CompletableFuture<Void> load) throws Exception {
        cluster.connect().close();
        TlsContext tls = new TlsContext(TlsSettings.SYSTEM.trusting(
                TestConfig.certificates(cluster.folder()).ca()));
        HttpClient http = HttpClient.newBuilder().sslContext(tls.jdk()).build();
        for (int node = 1; node <= cluster.size(); node++) {
            HttpRequest live = HttpRequest.newBuilder(cluster.console(node).resolve("/health/live"))
                    .build();
            assertThat(http.send(live, HttpResponse.BodyHandlers.discarding()).statusCode())
                    .isEqualTo(200);
        }
        awaitProgress(load);
    }

    private void awaitProgress(CompletableFuture<Void> load) throws Exception {
        long goal = added.get() + 50;
        Await.until(() -> added.get() >= goal || load.isDone(), Duration.ofMinutes(5));
        assertThat(load).isNotDone();
    }
}
