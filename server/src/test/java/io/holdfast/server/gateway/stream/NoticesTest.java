// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import static io.holdfast.server.fixture.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Attributes;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.holdfast.protocol.v1.ClientFrame;
import io.holdfast.protocol.v1.Hello;
import io.holdfast.protocol.v1.KeepAlive;
import io.holdfast.protocol.v1.Member;
import io.holdfast.protocol.v1.ServerFrame;
import io.holdfast.server.config.SecurityConfig;
import io.holdfast.server.fixture.Configs;
import io.holdfast.server.gateway.connection.ClientConnections;
import io.holdfast.server.gateway.connection.ConnectionReserve;
import io.holdfast.server.gateway.lease.SessionLeases;
import io.holdfast.server.metrics.LimitMetrics;
import io.holdfast.server.raft.LogBatch;
import io.holdfast.server.raft.ReplicatedLog;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class NoticesTest {
    private final List<Member> members = new CopyOnWriteArrayList<>(List.of(member("n1")));
    private final LeadingGateway leader = new LeadingGateway(
            Configs.of("notices", Path.of("unused"), 1).leases(Duration.ofSeconds(10), Duration.ofSeconds(2)),
            new Directory());
    private final FakeClient client = new FakeClient();
    private long now = System.nanoTime() + TimeUnit.HOURS.toNanos(1);

    private final class Directory extends EmptyDirectory {

        @Override
        public List<Member> members() {
            return List.copyOf(members);
        }
    }

    @AfterEach
    void close() {
        leader.close();
    }

    private static Member member(String node) {
        return Member.newBuilder().setNode(node).setAddress(node + ":1").build();
    }

    private SessionStream hello(boolean accepts) {
        return leader.hello(client, Hello.newBuilder().setAcceptsNotices(accepts));
    }

    private void awaitWelcome() {
        eventually(
                "it is welcomed",
                Duration.ofSeconds(30),
                () -> client.frames.stream().anyMatch(ServerFrame::hasWelcome));
    }

    private void tick(long nanos) {
        now += nanos;
        leader.gateway.log().confirmations().tick(leader.gateway.leaderTerm());
        leader.gateway.streams().sendNotices(leader.gateway.leaderTerm(), now);
    }

    private void tickAndKeepAlive(SessionStream stream) {
        tick(Notices.WAITING_NANOS);
        leader.callOf(stream)
                .onNext(ClientFrame.newBuilder()
                        .setKeepAlive(KeepAlive.newBuilder().setNonce(1))
                        .build());
    }

    private List<List<Member>> notices() {
        return client.frames.stream()
                .filter(ServerFrame::hasNotice)
                .map(frame -> frame.getNotice().getMembersList())
                .toList();
    }

    @Test
    void helloThatWaitsForTheLog_getsNotices_onlyWhileAMajorityConfirmsTheLeader() {
        List<CompletableFuture<Void>> rounds = new CopyOnWriteArrayList<>();
        leader.gateway.leadership().leadershipGained(2, leader.kernel, new ReplicatedLog() {
            @Override
            public CompletableFuture<Void> append(LogBatch batch) {
                return new CompletableFuture<>();
            }

            @Override
            public CompletableFuture<Void> confirmTerm() {
                rounds.add(new CompletableFuture<>());
                return rounds.get(rounds.size() - 1);
            }
        });
        hello(true);
        for (int i = 0; i < 2; i++) {
            int confirmed = i;
            eventually("a round begins", Duration.ofSeconds(30), () -> {
                tick(Notices.WAITING_NANOS);
                return rounds.size() > confirmed;
            });
            assertThat(notices()).hasSize(confirmed);
            rounds.get(confirmed).complete(null);
            assertThat(notices()).hasSize(confirmed + 1);
        }
    }

    @Test
    void eachChangeOfMembers_isSentOnce() {
        SessionStream stream = hello(true);
        awaitWelcome();
        tickAndKeepAlive(stream);
        tickAndKeepAlive(stream);
        members.add(member("n2"));
        tickAndKeepAlive(stream);

        assertThat(notices()).containsExactly(List.of(member("n1")), List.of(member("n1"), member("n2")));
    }

    /** Sends the Hello of the test's client over a connection of that loop. */
    private SessionStream helloOn(ManualLoop loop) {
        SocketAddress peer = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
        var connections = new ClientConnections(
                SecurityConfig.Quotas.NONE,
                new ConnectionReserve(1_000, 0),
                new LimitMetrics(new SimpleMeterRegistry()),
                () -> false);
        connections.accepted(peer, 0, () -> {}).runsOn(loop);
        var call = new SimpleForwardingServerCall<Void, Void>(null) {
            @Override
            public Attributes getAttributes() {
                return Attributes.newBuilder()
                        .set(Grpc.TRANSPORT_ATTR_REMOTE_ADDR, peer)
                        .build();
            }
        };
        AtomicReference<SessionStream> stream = new AtomicReference<>();
        connections.interceptCall(call, new Metadata(), (_, _) -> {
            stream.set(hello(true));
            return new ServerCall.Listener<>() {};
        });
        return stream.get();
    }

    private void greetOthers(int count) {
        for (int i = 0; i < count; i++) {
            leader.hello(new FakeClient(), Hello.newBuilder().setAcceptsNotices(true));
        }
    }

    private static int lastConfirmMillis(FakeClient of) {
        return of.frames.stream()
                .filter(ServerFrame::hasNotice)
                .mapToInt(frame -> frame.getNotice().getConfirmMillis())
                .reduce(0, (_, later) -> later);
    }

    /** Returns the stream of a client in a fleet, after it has received the highest lag for its TTL of 10 s. */
    private SessionStream overload() {
        SessionStream stream = helloOn(new ManualLoop());
        awaitWelcome();
        greetOthers(Notices.FLEET - 1);
        eventually("the lag is reported", Duration.ofSeconds(30), () -> {
            tickAndKeepAlive(stream);
            return lastConfirmMillis(client) == 1_900;
        });
        return stream;
    }

    @Test
    void eventLoop_isProbed_onlyForAFleet() {
        ManualLoop loop = new ManualLoop();
        SessionStream stream = helloOn(loop);
        awaitWelcome();
        greetOthers(Notices.FLEET - 2);
        tickAndKeepAlive(stream);
        assertThat(loop.tasks).isEmpty();

        greetOthers(1);
        tickAndKeepAlive(stream);

        assertThat(loop.tasks).hasSize(1);
    }

    @Test
    void lag_followsWelcome_andLeavesHalfOfTheLease() {
        SessionStream stream = overload();

        Map.of(4_000, 400, 10_000, 1_900, 60_000, 3_200).forEach((ttl, expected) -> {
            FakeClient other = new FakeClient();
            leader.hello(other, Hello.newBuilder().setAcceptsNotices(true).setTtlMillis(ttl));
            eventually("a notice follows", Duration.ofSeconds(30), () -> lastConfirmMillis(other) == expected);
        });
        leader.context.streams.notices().keepAlive(stream, true, true);
        assertThat(lastConfirmMillis(client)).as("during a rest").isEqualTo(1_000);
    }

    @Test
    void reportedLag_postponesTheGracePeriod_asMuchAsTheReactionOfTheClient() {
        SessionStream stream = overload();
        SessionLeases leases = leader.gateway.leaderTerm().leases();
        long total = TimeUnit.MILLISECONDS.toNanos(2 * 1_900 + 2_000);

        long before = System.nanoTime();
        leases.renewAll(before);
        leader.callOf(stream).onError(new IOException("reset"));
        long after = System.nanoTime();

        assertThat(leases.markExpired(before + total)).isEmpty();
        assertThat(leases.markExpired(after + total + 1)).contains(stream.session());
    }

    @Test
    void clientOfAnEarlierRelease_getsNone() {
        SessionStream stream = hello(false);
        awaitWelcome();
        tickAndKeepAlive(stream);

        assertThat(notices()).isEmpty();
        assertThat(client.frames.get(0).getWelcome().getSendsNotices()).isFalse();
    }
}
