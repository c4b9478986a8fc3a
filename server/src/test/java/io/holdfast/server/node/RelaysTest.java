// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.holdfast.protocol.v1.Member;
import io.holdfast.server.config.HostAddresses;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.config.SecurityConfig;
import io.holdfast.server.fixture.Configs;
import io.holdfast.server.gateway.connection.ClientConnections;
import io.holdfast.server.gateway.connection.ConnectionReserve;
import io.holdfast.server.metrics.LimitMetrics;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the client port of n1 with plain sockets. A socket of the test is the member n2, and n3 is down. */
@Timeout(60)
class RelaysTest {
    private static final int SOCKETS = 8;

    private final NodeConfig config = Configs.of("relays", Path.of("unused"), 3).node("n1");
    private final List<Socket> sockets = new ArrayList<>();
    private final Semaphore failedLookUps = new Semaphore(0);
    private final AtomicBoolean namesFail = new AtomicBoolean();
    private final HostAddresses names = new HostAddresses(this::resolve, Duration.ofMillis(10));
    private ServerSocket member;
    private ClientEventLoops loops;
    private Server server;

    @BeforeEach
    void open() throws IOException {
        member = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        LimitMetrics metrics = new LimitMetrics(new SimpleMeterRegistry());
        List<Member> members = List.of(
                Member.newBuilder().setNode("n2").setAddress(n2()).build(),
                Member.newBuilder().setNode("n4").setAddress(n4()).build());
        loops = new ClientEventLoops(
                "n1",
                100,
                metrics,
                new ClientConnections(SecurityConfig.Quotas.NONE, new ConnectionReserve(100, 0), metrics, () -> false),
                new Relays(config, () -> members, names, SOCKETS, metrics),
                Optional.empty());
        server = loops.use(
                        NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)),
                        Optional.empty())
                .build()
                .start();
    }

    @AfterEach
    void close() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
        server.shutdownNow();
        loops.close();
        member.close();
    }

    private String n2() {
        return "127.0.0.1:" + member.getLocalPort();
    }

    /** Returns the address of a further member, which has a host name and the same socket. */
    private String n4() {
        return "n4.invalid:" + member.getLocalPort();
    }

    private InetAddress[] resolve(String host) throws UnknownHostException {
        if (namesFail.get()) {
            failedLookUps.release();
            throw new UnknownHostException(host);
        }
        return new InetAddress[] {InetAddress.getLoopbackAddress()};
    }

    private String address(String node) {
        return config.member(node).orElseThrow().advertised().client().toString();
    }

    private Socket send(String text) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.getPort());
        sockets.add(socket);
        socket.getOutputStream().write(text.getBytes(US_ASCII));
        return socket;
    }

    private static String request(String address) {
        return "CONNECT " + address + " HTTP/1.1\r\nhost: " + address + "\r\n\r\n";
    }

    private static String answer(Socket socket) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = socket.getInputStream().read();
            assertThat(next).as("the byte after '%s'", head).isNotNegative();
            head.append((char) next);
        }
        return head.toString();
    }

    private Socket relayed() throws IOException {
        Socket client = send(request(n2()));
        assertThat(answer(client)).startsWith("HTTP/1.1 200");
        return client;
    }

    @Test
    void bytes_passInBothDirections_untilOneEndCloses() throws Exception {
        byte[] data = new byte[4 << 20];
        new Random(1).nextBytes(data);
        data[0] = 'P';
        Socket client = relayed();
        FutureTask<byte[]> sending = new FutureTask<>(() -> {
            client.getOutputStream().write(data);
            return client.getInputStream().readAllBytes();
        });
        new Thread(sending).start();
        try (Socket other = member.accept()) {
            assertThat(Arrays.mismatch(other.getInputStream().readNBytes(data.length), data))
                    .isEqualTo(-1);
            other.getOutputStream().write(new byte[] {'C', 2});
        }
        assertThat(sending.get()).containsExactly('C', 2);
    }

    @Test
    void addressOfNoMember_isRefused() throws IOException {
        assertThat(answer(send(request("localhost:" + member.getLocalPort())))).startsWith("HTTP/1.1 403");
    }

    @Test
    void memberThatIsDown_isNamed() throws IOException {
        assertThat(answer(send(request(address("n3"))))).startsWith("HTTP/1.1 502 n1 cannot reach n3");
    }

    @Test
    void member_isReachedAtItsLastAddress_whileTheNameServiceFails() throws Exception {
        HostAddresses.Listener listener = found -> {};
        names.watch("n4.invalid", listener);
        try {
            names.await("n4.invalid", 30_000);
            namesFail.set(true);
            failedLookUps.acquire(2);

            assertThat(answer(send(request(n4())))).startsWith("HTTP/1.1 200");
        } finally {
            names.unwatch(listener);
        }
    }

    @Test
    void ownAddress_isServedHere() throws IOException {
        Socket client = send(request(address("n1")));
        assertThat(answer(client)).startsWith("HTTP/1.1 200");
        assertThat(client.getInputStream().readNBytes(4)[3])
                .as("the type of a SETTINGS frame")
                .isEqualTo((byte) 4);
    }

    @Test
    void malformedRequests_areRefused() throws IOException {
        for (String text : List.of("CONNECT\r\n\r\n", "C".repeat(1_024), "COPY / HTTP/1.1\r\n\r\n")) {
            assertThat(answer(send(text))).startsWith("HTTP/1.1 400");
        }
    }

    @Test
    void relayWithinARelay_endsBoth() throws IOException {
        Socket client = relayed();
        client.getOutputStream().write(request(address("n1")).getBytes(US_ASCII));
        try (Socket other = member.accept()) {
            assertThat(other.getInputStream().readAllBytes()).isEmpty();
        }
    }

    @Test
    void relays_useAtMostHalfOfTheSockets() throws IOException {
        for (int i = 0; i < SOCKETS / 2; i++) {
            relayed();
        }
        assertThat(answer(send(request(n2())))).startsWith("HTTP/1.1 503").contains("(relays)");
    }
}
