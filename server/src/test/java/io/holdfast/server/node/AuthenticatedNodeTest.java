// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import static io.holdfast.server.fixture.Eventually.eventually;
import static io.holdfast.server.fixture.Requests.openValue;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import ch.qos.logback.classic.Level;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.holdfast.protocol.v1.AccessChange;
import io.holdfast.protocol.v1.AccessChanged;
import io.holdfast.protocol.v1.AdminGrpc;
import io.holdfast.protocol.v1.BackupChunk;
import io.holdfast.protocol.v1.BackupRequest;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.DeleteObject;
import io.holdfast.protocol.v1.GetAccessRequest;
import io.holdfast.protocol.v1.Grant;
import io.holdfast.protocol.v1.LockCommand;
import io.holdfast.protocol.v1.LockForceRelease;
import io.holdfast.protocol.v1.NewToken;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Right;
import io.holdfast.protocol.v1.Role;
import io.holdfast.protocol.v1.ServerFrame;
import io.holdfast.protocol.v1.SessionKey;
import io.holdfast.protocol.v1.UserChange;
import io.holdfast.server.access.Credentials;
import io.holdfast.server.fixture.LogCapture;
import io.holdfast.server.fixture.RawStream;
import io.holdfast.server.fixture.Requests;
import io.holdfast.server.fixture.SecureNode;
import io.holdfast.server.remote.AdminLogin;
import io.holdfast.server.remote.TrialAccess;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests a real node with TLS and authentication from outside. The user ann has no role. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class AuthenticatedNodeTest {
    private static final String PASSWORD = "planted-password";
    private static final String[] CONFIRMED = {"Holdfast-Confirm", "yes"};

    private SecureNode node;
    private AdminLogin ann;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        node = new SecureNode(folder, configs -> configs.meteredQueues("jobs/"));
        TrialAccess.enable(node.root);
        node.change(AccessChange.newBuilder()
                .setAddUser(UserChange.newBuilder().setName("ann").setPassword(PASSWORD)));
        ann = node.anonymous().with(Credentials.basic("ann", PASSWORD));
    }

    @AfterAll
    void stop() {
        node.close();
    }

    private AccessChanged addToken(String user, long millis) {
        return node.change(AccessChange.newBuilder()
                .setAddToken(NewToken.newBuilder().setUser(user).setTtlMillis(millis)));
    }

    private AdminLogin login(AccessChanged token) {
        return node.anonymous().with(Credentials.bearer(token.getToken()));
    }

    /** Calls each method of the service, so a new one cannot be forgotten. */
    private Set<String> methodsNotRefused(AdminLogin login, Status.Code refusal) {
        ManagedChannel channel = node.channel(login);
        try {
            return AdminGrpc.getServiceDescriptor().getMethods().parallelStream()
                    .filter(method -> call(channel, method) != refusal)
                    .map(MethodDescriptor::getBareMethodName)
                    .collect(Collectors.toSet());
        } finally {
            channel.shutdownNow();
        }
    }

    private static <Q, R> Status.Code call(ManagedChannel channel, MethodDescriptor<Q, R> method) {
        try {
            ClientCalls.blockingUnaryCall(
                    channel, method, CallOptions.DEFAULT, method.parseRequest(InputStream.nullInputStream()));
            return Status.Code.OK;
        } catch (StatusRuntimeException e) {
            return e.getStatus().getCode();
        }
    }

    @Test
    void adminMethods_areDeniedByDefault() {
        assertThat(methodsNotRefused(node.anonymous(), Status.Code.UNAUTHENTICATED))
                .containsExactlyInAnyOrder("Identify", "PreVote");
        assertThat(methodsNotRefused(ann, Status.Code.PERMISSION_DENIED))
                .containsExactlyInAnyOrder("Identify", "PreVote", "Status", "StaleRead", "GetUsage");
        eventually(
                "it is audited",
                SecureNode.PATIENCE,
                () -> node.audit("refusals")
                        .contains(
                                "\"user\":\"ann\",\"address\":\"127.0.0.1\",\"action\":\"Backup\",\"outcome\":\"refused\""));
    }

    @Test
    void callThatEndsItsRequestAfterARevocation_isRefused() {
        AccessChanged token = addToken("root", 60_000);
        ManagedChannel channel = node.channel(login(token));
        try {
            CompletableFuture<Status> closed = new CompletableFuture<>();
            ClientCall<BackupRequest, BackupChunk> call =
                    channel.newCall(AdminGrpc.getBackupMethod(), CallOptions.DEFAULT);
            call.start(
                    new ClientCall.Listener<>() {
                        @Override
                        public void onClose(Status status, Metadata trailers) {
                            closed.complete(status);
                        }
                    },
                    new Metadata());
            call.request(Integer.MAX_VALUE);
            call.sendMessage(BackupRequest.getDefaultInstance());
            assertThat(call(channel, AdminGrpc.getStatusMethod()))
                    .as("a later call on the connection")
                    .isEqualTo(Status.Code.OK);
            node.change(AccessChange.newBuilder().setRevokeToken(token.getRevision()));

            call.halfClose();

            assertThat(closed.join().getDescription()).contains("no longer valid");
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void httpPort_isDeniedByDefault() throws Exception {
        for (String path :
                List.of("/metrics", "/api/v1/cluster", "/api/v1/counters", "/api/v1/objects", "/api/v1/object?id=1")) {
            assertThat(node.http(node.anonymous(), "GET", path)).as(path).startsWith("401");
        }
        for (String path : List.of("sessions", "session?id=1", "deadlocks")) {
            assertThat(node.http(ann, "GET", "/api/v1/" + path)).as(path).startsWith("403");
        }
        for (String path : List.of("snapshot", "end-session?id=1", "transfer-leadership")) {
            assertThat(node.http(ann, "POST", "/api/v1/" + path, CONFIRMED))
                    .as(path)
                    .startsWith("403");
        }
        assertThat(node.http(node.anonymous(), "GET", "/health/ready")).startsWith("200");
        assertThat(node.http(ann, "GET", "/metrics")).contains("holdfast_tls_expiry_seconds{port=\"raft\"} 7");
        assertThat(node.http(node.login("root"), "POST", "/api/v1/snapshot")).startsWith("428");
        assertThat(node.http(node.login("root"), "GET", "/api/v1/snapshot", CONFIRMED))
                .startsWith("405");
        assertThat(node.http(node.login("root"), "GET", "/api/v1/session?id=x")).startsWith("400");
    }

    @Test
    void metrics_showOnlyTheQueuesThatTheUserMayInspect() throws Exception {
        Grant.Builder mail = Grant.newBuilder().setRight(Right.RIGHT_READ).setName("jobs/mail");
        node.change(AccessChange.newBuilder().setAddRole("mailer"));
        node.change(AccessChange.newBuilder()
                .setGrant(Role.newBuilder().setName("mailer").addGrants(mail)));
        node.change(AccessChange.newBuilder()
                .setAddUser(UserChange.newBuilder().setName("max").addAddRoles("mailer")));
        AdminLogin max = login(addToken("max", 600_000));
        try (RawStream app = node.stream(node.login("app"))) {
            app.open();
            app.call(Requests.openQueue(1, "jobs/mail"));
            app.call(Requests.openQueue(2, "jobs/secret"));
        }
        AdminLogin root = node.login("root");
        eventually(
                "it is metered",
                SecureNode.PATIENCE,
                () -> node.http(root, "GET", "/metrics").contains("jobs/secret"));

        assertThat(node.http(ann, "GET", "/metrics"))
                .contains("holdfast_waiters")
                .doesNotContain("jobs/");
        assertThat(node.http(max, "GET", "/metrics")).contains("jobs/mail").doesNotContain("jobs/secret");
        assertThat(node.http(root, "GET", "/metrics")).contains("jobs/mail", "jobs/secret");
    }

    @Test
    void session_needsCredentials_andIsResumedOnlyByItsUser() {
        try (RawStream stranger = node.stream(node.anonymous());
                RawStream own = node.stream(node.login("app"));
                RawStream thief = node.stream(ann);
                RawStream again = node.stream(login(addToken("app", 600_000)))) {
            stranger.send(RawStream.hello());
            assertThat(stranger.next().getRefused().getUnauthenticated()).isTrue();
            SessionKey key = own.open().getSession();
            thief.send(RawStream.hello().setResume(key));
            assertThat(thief.next().getRefused().getDetail()).contains("another user");
            try (RawStream replacer = node.stream(ann)) {
                replacer.send(RawStream.hello().setLostSession(key));
                assertThat(replacer.next().hasWelcome()).isTrue();
            }
            assertThat(own.call(openValue(1, "kept")).hasDone()).isTrue();
            assertThat(again.resume(key).getLastSequence()).isEqualTo(1);
        }
    }

    @Test
    void stream_endsWithItsToken() {
        AccessChanged revoked = addToken("app", 600_000);
        try (RawStream stream = node.stream(login(revoked))) {
            stream.open();
            node.change(AccessChange.newBuilder().setRevokeToken(revoked.getRevision()));
            assertThat(stream.next().getRefused().getDetail()).contains("no longer valid");
        }
        try (RawStream stream = node.stream(login(addToken("app", 2_000)))) {
            stream.send(RawStream.hello());
            ServerFrame frame = stream.next(); // on a slow machine, the token expires before Hello
            assertThat((frame.hasWelcome() ? stream.next() : frame).getRefused().getDetail())
                    .containsAnyOf("no longer valid", "expired");
        }
    }

    @Test
    void refusedCommand_doesNotEnterTheLog() throws IOException {
        try (RawStream app = node.stream(node.login("app"));
                RawStream other = node.stream(ann)) {
            app.open();
            other.open();
            long dict =
                    app.call(Requests.openDict(1, "log")).getDone().getOpened().getObject();
            assertThat(other.call(Requests.put(1, dict, Requests.text("k"), Requests.text("refused-value")))
                            .getRefused()
                            .getCode())
                    .isEqualTo(RefusalCode.PERMISSION_DENIED);
            app.call(Requests.put(2, dict, Requests.text("k"), Requests.text("accepted-value")));
            other.send(Requests.request(Requests.size(7, dict)));
            assertThat(other.answer(7).getRefused().getCode()).isEqualTo(RefusalCode.PERMISSION_DENIED);
        }
        assertThat(files(node.member.data().resolve("raft")))
                .contains("accepted-value")
                .doesNotContain("refused-value");
    }

    @Test
    void auditLog_recordsTheEffectsOfRemovals() throws IOException {
        long lock;
        try (RawStream app = node.stream(node.login("app"))) {
            app.open();
            lock = app.call(Requests.openLock(1, "held")).getDone().getOpened().getObject();
            app.call(Requests.acquire(2, lock));
            app.call(forceRelease(3, lock));
            app.call(forceRelease(4, lock));
            app.call(delete(5, "missing"));
            app.call(delete(6, "held"));
            app.send(delete(9, "skipped")); // after a gap, so it has no outcome
            eventually(
                    "it is audited",
                    SecureNode.PATIENCE,
                    () -> node.audit("objects").contains("skipped"));
        }

        assertThat(node.audit("objects").lines().map(line -> line.replaceAll(".*\"action\":|[\"}]", "")))
                .containsExactly(
                        "ForceRelease,outcome:accepted,detail:object " + lock + " held",
                        "ForceRelease,outcome:accepted,detail:object " + lock + " held (not held)",
                        "Delete,outcome:accepted,detail:held",
                        "Delete,outcome:unknown,detail:skipped");
    }

    private static Command delete(long sequence, String name) {
        return Command.newBuilder()
                .setSequence(sequence)
                .setDelete(DeleteObject.newBuilder().setName(name))
                .build();
    }

    private static Command forceRelease(long sequence, long lock) {
        return Command.newBuilder()
                .setSequence(sequence)
                .setLock(
                        LockCommand.newBuilder().setObject(lock).setForceRelease(LockForceRelease.getDefaultInstance()))
                .build();
    }

    @Test
    void plantedSecrets_appearNowhere() throws Exception {
        try (LogCapture log = new LogCapture("io.holdfast", Level.TRACE);
                LogCapture ratis = new LogCapture("org.apache.ratis", Level.DEBUG)) {
            UserChange.Builder bob = UserChange.newBuilder().setName("bob").setPassword("planted-for-bob");
            node.change(AccessChange.newBuilder().setAddUser(bob));
            AccessChanged token = addToken("bob", 600_000);
            StringBuilder seen = new StringBuilder(
                    catchThrowable(() -> node.change(AccessChange.newBuilder().setAddUser(bob)))
                            .getMessage());
            List<String> headers = List.of(
                    Credentials.basic("bob", "planted-for-bob"),
                    Credentials.basic("bob", "planted-wrong"),
                    Credentials.basic("planted-in-the-wrong-field", ""),
                    Credentials.bearer(token.getToken()),
                    Credentials.bearer("hft_planted"),
                    "planted-without-scheme");
            for (String header : headers) {
                try (RawStream stream = node.stream(node.anonymous().with(header))) {
                    stream.send(RawStream.hello());
                    seen.append(stream.next().getRefused())
                            .append(node.http(node.anonymous().with(header), "GET", "/api/v1/cluster"));
                }
            }
            for (String path : List.of("/metrics", "/api/v1/sessions", "/api/v1/objects")) {
                seen.append(node.http(node.login("root"), "GET", path));
            }
            seen.append(node.root
                    .leader(SecureNode.PATIENCE)
                    .call(SecureNode.PATIENCE, admin -> admin.getAccess(GetAccessRequest.getDefaultInstance()))
                    .toByteString()
                    .toString(StandardCharsets.ISO_8859_1));
            eventually(
                    "it is audited",
                    SecureNode.PATIENCE,
                    () -> node.audit("actions").contains("bob' exists already"));
            seen.append(log.text())
                    .append(ratis.text())
                    .append(files(node.member.data().resolve("audit")));

            assertThat(seen.toString()).contains("bob").doesNotContain("argon2");
            String everything = seen + files(node.member.data());
            Stream.concat(
                            Stream.of("planted", token.getToken()),
                            headers.stream().map(header -> header.replace("Basic ", "")))
                    .forEach(secret ->
                            assertThat(everything.contains(secret)).as(secret).isFalse());
        }
    }

    private static String files(Path folder) throws IOException {
        StringBuilder text = new StringBuilder();
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                try {
                    text.append(
                            Files.readString(file, StandardCharsets.ISO_8859_1).replace("\0", ""));
                } catch (NoSuchFileException e) {
                    // The node replaces some small files all the time.
                }
            }
        }
        return text.toString();
    }
}
