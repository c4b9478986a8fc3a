// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.transport;

import static io.holdfast.server.fixture.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.net.InetAddresses;
import io.holdfast.server.config.Endpoint;
import io.holdfast.server.fixture.FakeNames;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.BytesValue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a link and a server over loopback. The server echoes appends, fails votes, and delays its term. */
@Timeout(60)
class PeerLinkTest {
    private static final int PATIENCE = 30_000;
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final CompletableFuture<BytesValue> delayed = new CompletableFuture<>();
    private final CountDownLatch received = new CountDownLatch(1);
    private final PeerServer server;
    private final PeerLink link;

    PeerLinkTest() throws IOException {
        server = new PeerServer(
                "test", new InetSocketAddress(LOOPBACK, 0), Optional.empty(), (request, isSender, repliedAt) -> {
                    received.countDown();
                    if (request.type() == FrameType.VOTE) {
                        throw new IOException("no vote");
                    }
                    return request.type() == FrameType.TERM
                            ? delayed
                            : CompletableFuture.completedFuture(BytesValue.parseFrom(request.body()));
                });
        link = linkTo(server.port());
    }

    private static PeerLink linkTo(int port) {
        return new PeerLink(() -> new Endpoint(LOOPBACK.getHostAddress(), port), Optional.empty(), PATIENCE);
    }

    @AfterEach
    void close() {
        link.close();
        server.close();
    }

    private static BytesValue bytes(int count) {
        byte[] bytes = new byte[count];
        new Random(count).nextBytes(bytes);
        return BytesValue.of(ByteString.copyFrom(bytes));
    }

    private void requireEcho(int count) throws IOException {
        assertThat(BytesValue.parseFrom(link.call(FrameType.APPEND, bytes(count), PATIENCE))
                        .equals(bytes(count)))
                .isTrue();
    }

    private static FutureTask<byte[]> inThread(Callable<byte[]> call) {
        FutureTask<byte[]> task = new FutureTask<>(call);
        new Thread(task).start();
        return task;
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 65_532, 65_533, 5 << 20})
    void frames_arriveUnchanged(int count) throws IOException {
        requireEcho(count);
    }

    @Test
    void failure_namesItsReason_andTheNextCallConnectsAgain() throws IOException {
        assertThatThrownBy(() -> link.call(FrameType.VOTE, bytes(1), PATIENCE)).hasMessageContaining("no vote");
        requireEcho(2);
    }

    @Test
    void lateReply_isNotTheReplyOfTheNextCall() throws IOException {
        assertThatThrownBy(() -> link.call(FrameType.TERM, bytes(1), 1)).isInstanceOf(SocketTimeoutException.class);
        delayed.complete(bytes(1));
        requireEcho(2);
    }

    @Test
    void closedLink_endsItsCall_andSendsNothingMore() throws InterruptedException {
        FutureTask<byte[]> call = inThread(() -> link.call(FrameType.TERM, bytes(1), Integer.MAX_VALUE));
        received.await();

        link.close();

        assertThatThrownBy(call::get).hasCauseInstanceOf(IOException.class);
        assertThatThrownBy(() -> requireEcho(1)).hasMessageContaining("closed");
    }

    @Test
    void writeToAPeerThatDoesNotRead_isAborted() throws IOException {
        try (ServerSocket frozen = new ServerSocket(0, 1, LOOPBACK);
                PeerLink blocked = linkTo(frozen.getLocalPort())) {
            FutureTask<byte[]> call =
                    inThread(() -> blocked.call(FrameType.APPEND, bytes(20 << 20), Integer.MAX_VALUE));
            eventually("the call ends", Duration.ofMillis(PATIENCE), () -> {
                blocked.abortIfOverdue(System.nanoTime() + Duration.ofDays(30).toNanos());
                return call.isDone();
            });
            assertThatThrownBy(call::get).hasCauseInstanceOf(IOException.class);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"47455420", "4846523163", "48465231027fffffff", "4846523102ffffffff"})
    void wrongMarkTypeOrLength_closesOnlyThatConnection(String hex) throws IOException {
        try (Socket stranger = new Socket(LOOPBACK, server.port())) {
            stranger.setSoTimeout(PATIENCE);
            stranger.getOutputStream().write(HexFormat.of().parseHex(hex));
            assertThat(stranger.getInputStream().read()).isEqualTo(-1);
        }
        requireEcho(1);
    }

    @Test
    void silentConnections_doNotExcludeAPeer() throws IOException {
        requireEcho(1);
        List<Socket> silent = new ArrayList<>();
        try {
            while (silent.size() < PeerServer.MAX_CONNECTIONS) {
                silent.add(new Socket(LOOPBACK, server.port()));
            }
            silent.get(0).setSoTimeout(PATIENCE);
            assertThat(silent.get(0).getInputStream().read()).isEqualTo(-1);
            requireEcho(2);
        } finally {
            silent.forEach(FrameSocket::close);
        }
    }

    @Test
    void call_thatWaitsAtAnAddressThatTheNameHasLost_ends_andTheNextOneFollows() throws IOException {
        assumeTrue(FakeNames.isLocal("127.0.0.2"), "needs a second address");
        FakeNames names = new FakeNames();
        names.publish("peer", "127.0.0.2");
        try (ServerSocket old = new ServerSocket(server.port(), 1, InetAddresses.forString("127.0.0.2"));
                PeerLink named = new PeerLink(
                        () -> new Endpoint("peer", server.port()), Optional.empty(), PATIENCE, names.addresses)) {
            FutureTask<byte[]> call = inThread(() -> named.call(FrameType.APPEND, bytes(1), Integer.MAX_VALUE));
            Socket silent = old.accept();

            names.publish("peer", "127.0.0.3", "127.0.0.1"); // the first one refuses

            assertThatThrownBy(call::get).hasCauseInstanceOf(IOException.class);
            names.hang("peer");
            assertThat(named.call(FrameType.APPEND, bytes(2), PATIENCE)).isEqualTo(bytes(2).toByteArray());
            silent.close();
            names.close();
        }
    }

    @Test
    void entriesThatAreNotSynced_areNotConfirmed() {
        AppendEntriesReplyProto reply =
                AppendEntriesReplyProto.newBuilder().setMatchIndex(5).build();

        assertThat(PeerRequests.synced(reply, 5)).isSameAs(reply);
        assertThatThrownBy(() -> PeerRequests.synced(reply, 4)).hasMessageContaining("not synced");
    }

    @Test
    void replies_arriveInOrder_afterAPollHasTimedOut() throws IOException {
        link.send(FrameType.TERM, bytes(0), PATIENCE);
        assertThat(link.awaitReply(1)).isFalse();
        link.send(FrameType.APPEND, bytes(2), PATIENCE);
        delayed.complete(bytes(1));

        assertThat(link.awaitReply(PATIENCE)).isTrue();
        assertThat(link.receive(PATIENCE)).isEqualTo(bytes(1).toByteArray());
        assertThat(link.receive(PATIENCE)).isEqualTo(bytes(2).toByteArray());
    }
}
