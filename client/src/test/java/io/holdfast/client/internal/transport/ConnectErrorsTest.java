// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.sun.net.httpserver.HttpServer;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.holdfast.client.FakeCluster;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.errors.ClusterUnavailableException;
import io.holdfast.client.internal.concurrent.Callbacks;
import io.holdfast.client.internal.session.SessionKeeper;
import io.holdfast.client.internal.session.SessionOptions;
import io.holdfast.client.internal.session.SessionState;
import io.holdfast.client.internal.session.SessionStateNotifier;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

/**
 * Checks that the exception of a client that finds no leader contains the result at each address, and that the log has
 * no stack traces.
 */
@Timeout(60)
@Tag("slow")
class ConnectErrorsTest {
    /** Timeout for a wait that must end for another reason. */
    private static final Duration FOREVER = ChronoUnit.FOREVER.getDuration();

    private static final String TOOK = "\\((1 attempt, which|[0-9]+ attempts, the last) took [0-9.]+ m?s\\)";

    private final FakeCluster cluster = new FakeCluster(2);
    private final ListAppender<ILoggingEvent> log = new ListAppender<>() {
        @Override
        protected void append(ILoggingEvent entry) {
            if (!isServerThread(entry.getThreadName())) {
                super.append(entry);
            }
        }
    };
    private final List<String> grpcLog = new CopyOnWriteArrayList<>();
    private final Logger root = (Logger) LoggerFactory.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
    private final java.util.logging.Logger grpc = java.util.logging.Logger.getLogger("io.grpc");
    private final Handler grpcHandler = new Handler() {
        @Override
        public void publish(LogRecord entry) {
            if (!isServerThread(Thread.currentThread().getName())
                    && entry.getLevel().intValue() >= java.util.logging.Level.WARNING.intValue()) {
                grpcLog.add(entry.getLoggerName() + ": " + entry.getMessage() + ", " + entry.getThrown());
            }
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    };

    /**
     * Only the fake nodes use the shared event loops of gRPC. They warn when a connection ends with an unsent answer,
     * or begins while they stop, which can be after the end of their test.
     */
    private static boolean isServerThread(String name) {
        return name.matches("grpc-.*-ELG-.*");
    }

    @BeforeEach
    void watchLogs() {
        log.start();
        root.addAppender(log);
        grpc.addHandler(grpcHandler);
    }

    @AfterEach
    void noStackTraceWasLogged() {
        root.detachAppender(log);
        grpc.removeHandler(grpcHandler);
        cluster.close();
        assertThat(grpcLog).as("warnings of gRPC, which have stack traces").isEmpty();
        assertThat(List.copyOf(log.list))
                .filteredOn(entry -> entry.getLevel().isGreaterOrEqual(Level.WARN))
                .allSatisfy(entry -> {
                    assertThat(entry.getThrowableProxy())
                            .as(entry.getFormattedMessage())
                            .isNull();
                    assertThat(entry.getFormattedMessage()).doesNotContain("please report");
                });
    }

    /**
     * Returns the message of the exception. The name server does not answer for the host {@code silent}, and does not
     * know other hosts.
     */
    private static String failure(Duration timeout, String... addresses) {
        CountDownLatch never = new CountDownLatch(1);
        SessionOptions options = new SessionOptions(
                List.of(addresses),
                "test",
                "here",
                Duration.ofSeconds(10),
                timeout,
                1_000,
                System::nanoTime,
                Observers.NONE);
        try (Callbacks callbacks = new Callbacks("test", null, null);
                NettyChannels channels = new NettyChannels("test", Observers.NONE, ChannelSecurity.NONE, host -> {
                    if (host.equals("silent")) {
                        try {
                            never.await();
                        } catch (InterruptedException e) {
                            throw new UnknownHostException("the test is over");
                        }
                    }
                    throw new UnknownHostException(host + ": Name or service not known");
                });
                SessionKeeper keeper = new SessionKeeper(options, channels, new SessionStateNotifier(callbacks))) {
            ClusterUnavailableException failure =
                    catchThrowableOfType(ClusterUnavailableException.class, keeper::start);
            assertThat(failure).as("no session").isNotNull();
            return String.valueOf(failure.getMessage());
        }
    }

    /**
     * Returns the message like the method above. Repeats the attempt with a longer timeout until there is a result at
     * each address.
     */
    private static String failure(String... addresses) {
        String message = failure(Duration.ofMillis(400), addresses);
        for (int seconds = 2; seconds <= 16 && message.matches(".*(not tried yet|\\(for ).*"); seconds *= 2) {
            message = failure(Duration.ofSeconds(seconds), addresses);
        }
        return message;
    }

    private static String closedPort() throws Exception {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return "127.0.0.1:" + socket.getLocalPort();
        }
    }

    @Test
    void nodeWithoutPlainFrames_causesNoWarning() {
        try (HoldfastClient client = cluster.client().connect()) {
            assertThat(client.sessionId()).isPositive();
        }
        assertThat(List.copyOf(log.list)).noneMatch(entry -> entry.getLevel().isGreaterOrEqual(Level.WARN));
    }

    @Test
    void sessionThatOpensAtTheTimeout() {
        Thread caller = Thread.currentThread();
        AtomicInteger readings = new AtomicInteger(Integer.MIN_VALUE);
        CompletableFuture<SessionState> opened = new CompletableFuture<>();
        LongSupplier clock = () -> {
            if (Thread.currentThread() == caller && readings.incrementAndGet() == 2) { // the timeout has expired
                cluster.lead(0);
                opened.orTimeout(20, TimeUnit.SECONDS).join();
            }
            return System.nanoTime();
        };
        Duration ttl = Duration.ofSeconds(10);
        var options = new SessionOptions(
                List.of(cluster.address(0)), "test", "here", ttl, Duration.ofMillis(1), 1_000, clock, Observers.NONE);
        cluster.lead(-1);
        try (Callbacks callbacks = new Callbacks("test", null, null);
                var channels = new NettyChannels("test", Observers.NONE, ChannelSecurity.NONE);
                SessionKeeper keeper = new SessionKeeper(options, channels, new SessionStateNotifier(callbacks))) {
            keeper.addListener((now, _) -> opened.complete(now));
            readings.set(0);

            assertThat(catchThrowableOfType(ClusterUnavailableException.class, keeper::start))
                    .hasMessageStartingWith("The cluster opened a session, but it was not ready within ");
        }
    }

    @Test
    void portWithoutAProcess() throws Exception {
        String address = closedPort();
        assertThat(failure(address))
                .startsWith("No session could be opened within ")
                .contains("Nothing was sent")
                .containsPattern(address + ": connection refused: no process listens on this port " + TOOK);
    }

    @Test
    void nameThatNobodyKnows() {
        assertThat(failure("nowhere.example:4500"))
                .containsPattern(
                        "nowhere.example:4500: unknown host \\(nowhere.example: Name or service not known\\) " + TOOK);
    }

    @Test
    void nameServerThatDoesNotAnswer() {
        assertThat(failure("silent:4500"))
                .containsPattern("silent:4500: its name was not resolved: the name server does not answer " + TOOK);
    }

    @Test
    void portThatAcceptsConnections_andSendsNothing() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            String address = "127.0.0.1:" + silent.getLocalPort();
            assertThat(failure(address))
                    .containsPattern(address
                            + ": the TCP connection was accepted, but nothing was sent over it: this is not a "
                            + "Holdfast client port, or its process is suspended or overloaded " + TOOK);
        }
    }

    @Test
    void httpPort() throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.start();
        try {
            String address = "127.0.0.1:" + server.getAddress().getPort();
            assertThat(failure(address))
                    .contains(address + ": not a Holdfast client port: the TCP connection was accepted,")
                    .contains("limits.connections"); // a full node closes a connection at the same step
        } finally {
            server.stop(0);
        }
    }

    @Test
    void portOfAnotherGrpcServer() throws Exception {
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .directExecutor()
                .build()
                .start();
        try {
            String address = "127.0.0.1:" + server.getPort();
            assertThat(failure(address))
                    .contains(address + ": not a Holdfast client port: a gRPC server answers that does not have this "
                            + "service (");
        } finally {
            server.shutdownNow();
        }
    }

    @Test
    void nodesWithoutALeader() {
        cluster.lead(-1);
        String message = failure(cluster.address(0));
        String noLeader = "the node does not lead, and knows no leader: too few nodes run or reach each other, or an "
                + "election is under way";
        assertThat(message)
                .contains(cluster.address(0) + ": " + noLeader)
                .contains(cluster.address(1) + " (an address that the cluster has named): " + noLeader);
    }

    @Test
    void leaderThatDoesNotAnswerHello() {
        cluster.lead(1);
        cluster.freeze(1);
        assertThat(failure(cluster.address(0)))
                .contains(cluster.address(0) + ": the node does not lead, and names " + cluster.address(1)
                        + " as the leader (")
                .contains(cluster.address(1) + " (an address that the cluster has named) (the leader, as another "
                        + "node says): the node did not answer Hello: it is overloaded or suspended, or leads and "
                        + "cannot reach a majority of the nodes (");
    }

    @Test
    void refusal_thatMayPass_isWaitedFor() {
        cluster.refuseHellos(0, "There are 10 sessions, which is limits.sessions.", true);
        assertThat(failure(cluster.address(0)))
                .startsWith("No session could be opened within ")
                .contains(cluster.address(0)
                        + ": the node refused the session: There are 10 sessions, which is limits.sessions. (");
    }

    @Test
    void refusal_thatStands_endsTheWaitAtOnce() {
        cluster.refuseHellos(0, "This server speaks version 2 of the protocol, not version 1.", false);
        assertThat(failure(FOREVER, cluster.address(0)))
                .startsWith("The session was refused. Nothing was sent.")
                .contains(cluster.address(0)
                        + ": the node refused the session: This server speaks version 2 of the protocol");
    }

    @Test
    void refusal_ofOneAddress_doesNotHideAnotherThatServes() throws Exception {
        cluster.refuseHellos(0, "This server speaks version 2 of the protocol, not version 1.", false);
        cluster.lead(1);
        try (HoldfastClient client = cluster.client()
                .addresses(List.of(cluster.address(0), closedPort(), cluster.address(1)))
                .connectTimeout(FOREVER)
                .connect()) {
            assertThat(client.sessionId()).isPositive();
        }
    }

    @Test
    void eachAddress_hasItsOwnReason() throws Exception {
        cluster.lead(-1);
        String refused = closedPort();
        assertThat(failure(refused, "nowhere:1", cluster.address(0)))
                .contains(refused + ": connection refused")
                .contains("; nowhere:1: unknown host")
                .contains("; " + cluster.address(0) + ": the node does not lead")
                .endsWith("Check that the addresses are the nodes' client addresses, and that a majority of the nodes "
                        + "runs (bin/holdfast status).");
    }
}
