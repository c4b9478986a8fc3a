// SPDX-License-Identifier: Apache-2.0
package io.holdfast.testing;

import static io.holdfast.protocol.v1.Right.RIGHT_CREATE;
import static io.holdfast.protocol.v1.Right.RIGHT_READ;
import static io.holdfast.protocol.v1.Right.RIGHT_WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.HoldfastClientBuilder;
import io.holdfast.client.TlsOptions;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.errors.AuthenticationException;
import io.holdfast.client.errors.ClusterUnavailableException;
import io.holdfast.client.errors.PermissionDeniedException;
import io.holdfast.client.inspect.ObjectEntry;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.SharedCondition;
import io.holdfast.client.lock.SharedLock;
import io.holdfast.client.transaction.Attempt;
import io.holdfast.protocol.v1.AccessChange;
import io.holdfast.protocol.v1.AccessChanged;
import io.holdfast.server.tls.CertificateAuthority;
import io.holdfast.server.tls.TrialCertificates;
import io.holdfast.tls.Pem;
import io.holdfast.tls.TlsContext;
import io.holdfast.tls.TlsSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the Java client against a node with TLS and authentication. */
@Timeout(120)
@Tag("slow")
@Tag("long")
class SecureClientTest {
    @RegisterExtension
    static final HoldfastExtension holdfast =
            HoldfastExtension.of(HoldfastTestCluster.builder().secure(true));

    private final HoldfastTestCluster cluster = holdfast.cluster();
    private final TrialCertificates files = TestConfig.certificates(cluster.folder());
    private final Administrator root = new Administrator(cluster);
    private final HoldfastClient app = holdfast.connect();

    @TempDir
    private Path folder;

    private HoldfastClientBuilder builder() {
        return HoldfastClient.builder().addresses(cluster.connectString());
    }

    @Test
    void missingOrWrongCredentials_failTheConnect() {
        assertThatThrownBy(builder().tls(TlsOptions.trusting(files.ca()))::connect)
                .isInstanceOf(AuthenticationException.class)
                .hasMessageContaining("needs authentication");
        assertThatThrownBy(() -> cluster.connect(builder -> builder.password("app", "not-this-one")))
                .isInstanceOf(AuthenticationException.class)
                .hasMessageNotContaining("not-this-one");
    }

    @Test
    void failedHandshake_namesItsReason() throws IOException {
        new CertificateAuthority("foreign")
                .issue("app", List.of(), Duration.ofDays(1))
                .write(folder, "foreign");
        Map<String, HoldfastClientBuilder> builders = Map.of(
                "only one of the two ends uses TLS", builder(),
                "this end refused the peer: the certificate 'CN=n1' is from the CA",
                        builder().tls(TlsOptions.systemTrust()),
                "the peer refused this end",
                        builder()
                                .tls(TlsOptions.trusting(files.ca())
                                        .withCertificate(
                                                folder.resolve("foreign.pem"), folder.resolve("foreign.key"))));

        builders.entrySet().parallelStream()
                .forEach(each -> assertThatThrownBy(each.getValue().connectTimeout(Duration.ofSeconds(8))::connect)
                        .isInstanceOf(ClusterUnavailableException.class)
                        .hasMessageContaining(each.getKey()));
    }

    @Test
    void peerWithTheCertificateOfAnotherHost_receivesNothing() throws Exception {
        CertificateAuthority ca = new CertificateAuthority("trusted");
        CertificateAuthority.writeCertificates(
                folder.resolve("trusted.pem"), List.of(ca.own().certificate()));
        ca.issue("other", List.of("other.example"), Duration.ofDays(1)).write(folder, "other");
        SSLContext tls = new TlsContext(
                        TlsSettings.SYSTEM.withCertificate(folder.resolve("other.pem"), folder.resolve("other.key")))
                .jdk();
        try (ServerSocket port =
                        tls.getServerSocketFactory().createServerSocket(0, 5, InetAddress.getLoopbackAddress());
                HoldfastClient client = HoldfastClient.builder()
                        .addresses("127.0.0.1:" + port.getLocalPort())
                        .tls(TlsOptions.trusting(folder.resolve("trusted.pem")))
                        .connectLazily()) {
            await().atMost(Duration.ofMinutes(1)).pollInSameThread().until(() -> {
                try (Socket peer = port.accept()) {
                    assertThat(peer.getInputStream().read()).isEqualTo(-1);
                    return false;
                } catch (IOException e) { // the client may also give up a slow handshake
                    return String.valueOf(e.getMessage()).contains("certificate_unknown");
                }
            });
            assertThat(client.sessionId()).isZero();
        }
    }

    @Test
    void credentials_areNotSentToAnotherMachineWithoutTls() {
        assertThatThrownBy(HoldfastClient.builder().addresses("192.0.2.1:4501").token("hft_x")::connect)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("without encryption");
    }

    @Test
    void keyStores_workLikeFiles() throws Exception {
        char[] password = "of the store".toCharArray();
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setCertificateEntry("ca", Pem.certificates(files.ca()).get(0));
        store.setKeyEntry(
                "app",
                Pem.key(files.key("app")),
                password,
                Pem.certificates(files.certificate("app")).toArray(X509Certificate[]::new));

        try (HoldfastClient client = builder()
                .tls(TlsOptions.trusting(store).withCertificate(store, password))
                .connect()) {
            assertThat(client.lock("stores").tryLock()).isTrue();
        }
    }

    @Test
    void reader_readsNestedObjects_andNothingElse() {
        root.add("reader", "shared/", RIGHT_READ);
        SharedDict<String, Long> inner = app.newDict();
        inner.put("n", 1L);
        app.dict("shared/outer").put("inner", inner);
        SharedDict<String, Long> hidden = app.dict("hidden");
        HoldfastClient reader = root.connect("reader");
        SharedDict<String, SharedDict<String, Long>> outer = reader.dict("shared/outer");

        assertThat(outer.get("inner").get("n")).isEqualTo(1);
        assertThat(outer.stale().size().value()).isEqualTo(1);
        assertThat(reader.objects("")).extracting(ObjectEntry::name).containsExactly("shared/outer");
        assertThatThrownBy(() -> outer.get("inner").put("n", 2L)).isInstanceOf(PermissionDeniedException.class);
        assertThatThrownBy(() -> reader.inspect("hidden")).isInstanceOf(PermissionDeniedException.class);
        root.change(AccessChange.newBuilder().setRemoveRole("reader"));
        assertThatThrownBy(() -> outer.stale().size()).isInstanceOf(PermissionDeniedException.class);
        assertThat(hidden.isEmpty()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void refusedRead_repeatsTheAttempt_onlyIfTheRightHasArrived(boolean catches) {
        String user = "late-" + catches;
        root.add(user, user, RIGHT_READ);
        app.dict(user).put("k", 1L);
        HoldfastClient client = root.connect(user);
        SharedDict<String, Long> dict = client.dict(user);
        root.change(AccessChange.newBuilder().setRevoke(Administrator.role(user, user, RIGHT_READ)));
        Predicate<Attempt> isDenied =
                attempt -> catchThrowable(() -> attempt.read(dict.step().size())) instanceof PermissionDeniedException;
        boolean staysDenied =
                client.transact(1, attempt -> Stream.of(attempt, attempt).allMatch(isDenied));

        long size = client.transact(2, attempt -> {
            try {
                return attempt.read(dict.step().size());
            } catch (PermissionDeniedException e) {
                root.change(AccessChange.newBuilder().setGrant(Administrator.role(user, user, RIGHT_READ)));
                if (catches) {
                    return -attempt.read(dict.step().size());
                }
                throw e;
            }
        });

        assertThat(staysDenied).isTrue();
        assertThat(size).isOne();
    }

    @Test
    @SuppressWarnings("WaitNotInLoop") // the wait must fail
    void waitForACondition_thatLosesItsRight_holdsNoLock() throws Exception {
        root.add("waiter", "w/", RIGHT_WRITE, RIGHT_CREATE);
        HoldfastClient waiter = root.connect("waiter");
        SharedLock lock = waiter.lock("w/lock");
        SharedCondition condition = waiter.condition("w/condition", lock);
        CompletableFuture<LockHandle> held = new CompletableFuture<>();
        FutureTask<Boolean> wait = new FutureTask<>(() -> {
            held.complete(lock.acquire());
            return condition.await(1, TimeUnit.HOURS);
        });
        new Thread(wait).start();
        held.get();
        app.lock("w/lock").acquire();

        root.change(AccessChange.newBuilder().setRemoveRole("waiter"));

        assertThatThrownBy(wait::get).hasCauseInstanceOf(PermissionDeniedException.class);
        assertThat(held.get().isHeld()).isFalse();
    }

    @Test
    void session_outlastsItsToken_ifTheFileHasANewOne() throws Exception {
        AccessChanged first = root.token("app");
        AccessChanged second = root.token("app");
        Path file = Files.writeString(folder.resolve("token"), first.getToken() + "\n");
        HoldfastClient client = cluster.connect(builder -> builder.tokenFile(file));
        LockHandle held = client.lock("rotated").acquire();
        Files.writeString(file, second.getToken());

        root.change(AccessChange.newBuilder().setRevokeToken(first.getRevision()));
        assertThat(client.event("rotated/event").isSet()).isFalse();
        assertThat(app.lock("rotated").tryLock()).isFalse();

        root.change(AccessChange.newBuilder().setRevokeToken(second.getRevision()));
        app.lock("rotated").acquire();
        assertThat(held.isHeld()).isFalse();
    }
}
