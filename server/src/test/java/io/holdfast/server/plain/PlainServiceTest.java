// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.plain;

import static io.holdfast.protocol.plain.PlainFrames.frame;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.bootstrap.ServerBootstrap;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelInitializer;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioServerSocketChannel;
import io.holdfast.protocol.plain.PlainFrames;
import io.holdfast.protocol.v1.ClientFrame;
import io.holdfast.protocol.v1.KeepAlive;
import io.holdfast.protocol.v1.ServerFrame;
import io.holdfast.protocol.v1.SessionsGrpc;
import io.holdfast.protocol.v1.StreamRefused;
import io.holdfast.server.config.Endpoint;
import io.holdfast.server.fixture.RawPlainStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests one call over a real socket, with a method that the test controls. */
@Timeout(30)
class PlainServiceTest {
    private static final int MAX_MESSAGE_BYTES = 1 << 10;
    private static final int MAX_START_BYTES = 100;

    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final CompletableFuture<ServerCall<ClientFrame, ServerFrame>> call = new CompletableFuture<>();
    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
    private RawPlainStream client;

    @BeforeEach
    void connect() throws IOException {
        PlainService service = new PlainService(
                ServerServiceDefinition.builder(SessionsGrpc.SERVICE_NAME)
                        .addMethod(SessionsGrpc.getConnectMethod(), (begun, headers) -> {
                            call.complete(begun);
                            return new Recorder();
                        })
                        .build(),
                MAX_MESSAGE_BYTES,
                MAX_START_BYTES,
                () -> {},
                failure -> events.add(failure.getMessage()));
        Channel port = new ServerBootstrap()
                .group(loop)
                .channel(NioServerSocketChannel.class)
                .childHandler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel connection) {
                        service.accept(connection, () -> events.add("grpc"));
                    }
                })
                .bind("127.0.0.1", 0)
                .syncUninterruptibly()
                .channel();
        client = new RawPlainStream(new Endpoint("127.0.0.1", ((InetSocketAddress) port.localAddress()).getPort()));
    }

    @AfterEach
    void close() throws Exception {
        client.close();
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).get();
    }

    private final class Recorder extends ServerCall.Listener<ClientFrame> {
        @Override
        public void onMessage(ClientFrame message) {
            if (!message.hasKeepAlive()) {
                throw new IllegalStateException("bug of the method");
            }
            events.add("message " + message.getKeepAlive().getNonce());
        }

        @Override
        public void onCancel() {
            events.add("cancel");
        }

        @Override
        public void onComplete() {
            events.add("complete");
        }
    }

    private static ClientFrame.Builder message(long nonce) {
        return ClientFrame.newBuilder().setKeepAlive(KeepAlive.newBuilder().setNonce(nonce));
    }

    private void assertEnd(Status.Code code, String cause) throws IOException {
        Status status = client.end();
        assertThat(status.getCode()).isEqualTo(code);
        assertThat(status.getDescription()).contains(cause);
    }

    @Test
    void messages_waitUntilTheyAreRequested() throws Exception {
        client.start();
        for (int nonce = 1; nonce <= 3; nonce++) {
            client.send(message(nonce));
        }

        call.get().request(2);
        assertThat(events.take()).isEqualTo("message 1");
        assertThat(events.take()).isEqualTo("message 2");
        loop.submit(() -> events.add("pause")).get();
        call.get().request(1);

        assertThat(events.take()).isEqualTo("pause");
        assertThat(events.take()).isEqualTo("message 3");
    }

    /** The end of the connection is behind the data, so only the answer to a ping reveals it. */
    @Test
    void clientThatEndsWhileItIsNotRead_isNoticed() throws Exception {
        client.start();
        call.get();
        client.socket.configureBlocking(false);
        ByteBuffer bytes = ByteBuffer.allocate(1 << 20);
        long sent = 0;
        for (int written = 1; written > 0; sent += written) {
            written = client.socket.write(bytes.clear());
            assertThat(sent).as("bytes that a paused call has accepted").isLessThan(128 << 20);
        }
        while (client.socket.read(bytes.clear()) > 0) {
            // With unread bytes, the kernel would reset the connection at once.
        }

        client.close();

        assertThat(events.take()).isEqualTo("cancel");
    }

    @Test
    void call_isNotReady_whileItsClientDoesNotRead_andLosesNoMessage() throws Exception {
        client.start();
        ServerFrame large = ServerFrame.newBuilder()
                .setRefused(StreamRefused.newBuilder().setDetail("x".repeat(1 << 20)))
                .build();
        int sent = 0;
        for (; call.get().isReady(); sent++) {
            assertThat(sent).as("MiB that nobody has read").isLessThan(128);
            call.get().sendMessage(large);
            loop.submit(() -> {}).get();
        }

        for (int i = 0; i < sent; i++) {
            assertThat(client.next()).isEqualTo(large);
        }
        await().until(call.get()::isReady);
    }

    @Test
    @Tag("slow")
    void status_reachesAClientThatStillSends_andTheConnectionEndsLater() throws Exception {
        client.start();
        call.get().close(Status.ABORTED.withDescription("replaced"), new Metadata());
        assertThat(events.take()).isEqualTo("complete");
        client.socket.write(ByteBuffer.allocate(32 << 20));

        assertEnd(Status.Code.ABORTED, "replaced");
        assertThat(client.in.read()).isEqualTo(-1);
        assertThat(events).isEmpty();
    }

    @Test
    void otherMethod_isRefused() throws Exception {
        client.start("holdfast.v1.Admin/Status");

        assertEnd(Status.Code.UNIMPLEMENTED, "Use gRPC");
    }

    @Test
    void messageBeforeTheStart_isRefused() throws Exception {
        client.send(message(1));

        assertEnd(Status.Code.INVALID_ARGUMENT, "Send one frame S");
    }

    @Test
    void largeStart_isRefused() throws Exception {
        client.start("x".repeat(MAX_START_BYTES));

        assertEnd(Status.Code.RESOURCE_EXHAUSTED, "101 bytes; the limit is 100");
    }

    @Test
    void largeMessage_cancelsTheCall() throws Exception {
        client.start().socket.write(frame(PlainFrames.MESSAGE, new byte[MAX_MESSAGE_BYTES + 1]));
        call.get().request(1);

        assertEnd(Status.Code.RESOURCE_EXHAUSTED, "the limit is 1024");
        assertThat(events.take()).isEqualTo("cancel");
    }

    @Test
    void malformedMessage_cancelsTheCall() throws Exception {
        client.start().socket.write(frame(PlainFrames.MESSAGE, new byte[] {-1}));
        call.get().request(1);

        assertEnd(Status.Code.INTERNAL, "no valid message");
        assertThat(events.take()).isEqualTo("cancel");
    }

    @Test
    void failureOfTheMethod_isReported_andCancelsTheCall() throws Exception {
        client.start().send(ClientFrame.newBuilder());
        call.get().request(1);

        assertThat(events.take()).isEqualTo("bug of the method");
        assertThat(events.take()).isEqualTo("cancel");
    }
}
