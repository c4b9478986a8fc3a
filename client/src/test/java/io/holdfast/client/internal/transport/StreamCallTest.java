// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import io.holdfast.protocol.plain.PlainFrames;
import io.holdfast.protocol.v1.KeepAliveAnswer;
import io.holdfast.protocol.v1.SessionKeepAlive;
import io.holdfast.protocol.v1.SessionKey;
import io.holdfast.protocol.v1.SessionsGrpc;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the choice of a stream's transport against a socket. {@code FakeCluster} covers the streams over gRPC. */
@Timeout(30)
class StreamCallTest {
    private static final SessionKeepAlive FIRST =
            SessionKeepAlive.newBuilder().setNonce(1).build();

    private final NettyChannels channels =
            new NettyChannels("test", Observers.NONE, new ChannelSecurity(null, () -> "Bearer t", false));
    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
    private final AtomicLong now = new AtomicLong();
    private final ConnectProgress progress = new ConnectProgress(now::get);
    private ServerSocket port;

    @BeforeEach
    void listen() throws IOException {
        port = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
        port.setSoTimeout(20_000);
    }

    @AfterEach
    void close() throws IOException {
        channels.close();
        port.close();
    }

    private ClientCall<SessionKeepAlive, KeepAliveAnswer> begin() {
        var call = channels.forStreams(Route.direct("127.0.0.1:" + port.getLocalPort()), progress)
                .newCall(SessionsGrpc.getKeepAliveMethod(), CallOptions.DEFAULT);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(KeepAliveAnswer answer) {
                        events.add("answer " + answer.getNonce());
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        events.add(status.getCode() + ": " + status.getDescription());
                    }
                },
                new Metadata());
        call.sendMessage(FIRST);
        return call;
    }

    /** Accepts a connection, and checks whether it begins with the offer. */
    private Socket accept(boolean isOffer) throws IOException {
        Socket socket = port.accept();
        socket.setSoTimeout(20_000);
        byte[] first = socket.getInputStream().readNBytes(PlainFrames.OFFER.size());
        assertThat(PlainFrames.OFFER.asReadOnlyByteBuffer().equals(ByteBuffer.wrap(first)))
                .isEqualTo(isOffer);
        return socket;
    }

    private static void send(Socket socket, byte type, byte[] payload) throws IOException {
        ByteBuffer frame = PlainFrames.frame(type, payload);
        socket.getOutputStream().write(frame.array(), frame.arrayOffset(), frame.limit());
    }

    private static byte[] receive(Socket socket, byte type) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        assertThat(in.readByte()).isEqualTo(type);
        return in.readNBytes(in.readInt());
    }

    @Test
    void acceptedOffer_carriesTheCredentials_theMessages_andTheStatus() throws Exception {
        begin();
        try (Socket node = accept(true)) {
            send(node, PlainFrames.PING, new byte[0]);
            assertThat(PlainFrames.Start.decode(receive(node, PlainFrames.START)))
                    .isEqualTo(new PlainFrames.Start("holdfast.v1.Sessions/KeepAlive", "Bearer t"));
            assertThat(receive(node, PlainFrames.MESSAGE)).isEqualTo(FIRST.toByteArray());

            send(node, (byte) 'X', new byte[3]); // of a later version
            send(
                    node,
                    PlainFrames.MESSAGE,
                    KeepAliveAnswer.newBuilder().setNonce(7).build().toByteArray());
            send(node, PlainFrames.END, PlainFrames.encodeStatus(Status.ABORTED.withDescription("replaced")));

            assertThat(events.take()).isEqualTo("answer 7");
            assertThat(events.take()).isEqualTo("ABORTED: replaced");
            assertThat(node.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void longFrame_isComplete_afterSmallOnesHaveShrunkTheBuffer() throws Exception {
        begin();
        try (Socket node = accept(true)) {
            node.setTcpNoDelay(true);
            send(node, PlainFrames.PING, new byte[0]);
            Random random = new Random(57);
            for (int nonce = 1; nonce <= 2_000; nonce++) {
                if (nonce % 100 == 0) {
                    send(node, (byte) 'X', new byte[random.nextInt(1 << (nonce / 100))]);
                }
                send(
                        node,
                        PlainFrames.MESSAGE,
                        KeepAliveAnswer.newBuilder().setNonce(nonce).build().toByteArray());
                assertThat(events.take()).isEqualTo("answer " + nonce);
            }
        }
    }

    /** The socket takes only a part of one small frame. Its rest and the later frames wait for the event loop. */
    @Test
    void messages_keepTheirOrder_whileTheSocketIsFull() throws Exception {
        var call = begin();
        try (Socket node = accept(true)) {
            send(node, PlainFrames.PING, new byte[0]);
            receive(node, PlainFrames.START);
            receive(node, PlainFrames.MESSAGE);
            await().until(call::isReady);
            Random random = new Random(57);
            long sent = 0;
            for (long received = 0; received < 20_000; ) {
                while (call.isReady()) {
                    int bytes = sent > 10_000 && random.nextInt(50) == 0 ? 20_000 : random.nextInt(3_000);
                    SessionKey.Builder padding =
                            SessionKey.newBuilder().setSecret(ByteString.copyFrom(new byte[bytes]));
                    call.sendMessage(SessionKeepAlive.newBuilder()
                            .setNonce(++sent)
                            .setSession(padding)
                            .build());
                }
                if (received < sent) {
                    assertThat(SessionKeepAlive.parseFrom(receive(node, PlainFrames.MESSAGE))
                                    .getNonce())
                            .isEqualTo(++received);
                }
            }
        }
    }

    @Test
    void interruptOfTheSender_doesNotCloseTheConnection() throws Exception {
        var call = begin();
        try (Socket node = accept(true)) {
            send(node, PlainFrames.PING, new byte[0]);
            receive(node, PlainFrames.START);
            receive(node, PlainFrames.MESSAGE);
            await().until(call::isReady);

            Thread.currentThread().interrupt();
            call.sendMessage(FIRST);

            assertThat(Thread.interrupted()).isTrue();
            assertThat(receive(node, PlainFrames.MESSAGE)).isEqualTo(FIRST.toByteArray());
        }
    }

    @Test
    void endOfTheConnection_endsTheStream() throws Exception {
        begin();
        try (Socket node = accept(true)) {
            send(node, PlainFrames.PING, new byte[0]);
            node.shutdownOutput();

            assertThat(events.take()).startsWith("UNAVAILABLE");
        }
    }

    @Test
    void declinedOffer_isFollowedByGrpc_andIsNotRepeatedAtOnce() throws Exception {
        begin();
        try (Socket proxy = accept(true)) {
            proxy.getOutputStream().write(new byte[] {0, 0, 0, 4, 0, 0, 0, 0, 0}); // SETTINGS of HTTP/2
            assertThat(proxy.getInputStream().read()).isEqualTo(-1);
        }
        accept(false).close();
        assertThat(events.take()).startsWith("UNAVAILABLE");

        begin();

        accept(false).close();
    }

    @Test
    void closeWithoutAnAnswer_isFollowedByGrpc_butIsNoDecline() throws Exception {
        begin();
        accept(true).close();
        accept(false).close();
        assertThat(events.take()).startsWith("UNAVAILABLE");

        begin();

        accept(true).close();
    }

    @Test
    void timeOfADeclinedOffer_extendsTheAttemptOnce() throws Exception {
        begin();
        try (Socket proxy = accept(true)) {
            assertThat(progress.takeLostNanos()).isZero();
            now.set(700);
            proxy.getOutputStream().write(0);
            accept(false).close();
        }

        assertThat(progress.takeLostNanos()).isEqualTo(700);
        assertThat(progress.takeLostNanos()).isZero();
    }

    @Test
    void cancelBeforeTheAnswer_closesTheConnection_andIsNoDecline() throws Exception {
        var call = begin();
        try (Socket node = accept(true)) {
            call.cancel("given up", null);

            assertThat(node.getInputStream().read()).isEqualTo(-1);
            assertThat(events.take()).isEqualTo("CANCELLED: given up");
        }
        begin();
        accept(true).close();
    }

    @Test
    void decline_isForgottenAfterAMinute_soThatAnUpgradedNodeGetsAnOffer() {
        DeclinedRoutes declined = new DeclinedRoutes();
        Route route = Route.direct("n1:4501");
        declined.add(route, 0);

        assertThat(declined.contains(Route.direct("n2:4501"), 0)).isFalse();
        assertThat(declined.contains(route, DeclinedRoutes.KEPT_NANOS - 1)).isTrue();
        assertThat(declined.contains(route, DeclinedRoutes.KEPT_NANOS)).isFalse();
    }
}
