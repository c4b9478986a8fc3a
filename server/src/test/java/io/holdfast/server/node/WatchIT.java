// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import static io.holdfast.server.fixture.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.holdfast.protocol.v1.AccessChange;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Feed;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Subscribe;
import io.holdfast.protocol.v1.WatchEvent;
import io.holdfast.server.config.Endpoint;
import io.holdfast.server.fixture.Configs;
import io.holdfast.server.fixture.LocalCluster;
import io.holdfast.server.fixture.RawStream;
import io.holdfast.server.fixture.RawWatch;
import io.holdfast.server.fixture.Requests;
import io.holdfast.server.fixture.SecureNode;
import io.holdfast.server.remote.TrialAccess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Watches over real connections. {@code WatchesTest} has the rules. */
class WatchIT {
    private static final Feed FEED = Feed.newBuilder().setName("watched").build();

    private final List<ManagedChannel> channels = new ArrayList<>();
    private long sequence;

    @AfterEach
    void close() {
        channels.forEach(ManagedChannel::shutdownNow);
    }

    @Test
    void everyNode_sendsAllEvents_alsoToAWatcherThatReadsLate(@TempDir Path folder) throws Exception {
        try (LocalCluster cluster = new LocalCluster(Configs.of("watched", folder, 3))
                        .startAll()
                        .awaitReady();
                RawStream writer = RawStream.to(cluster.client(cluster.leader()))) {
            String leader = cluster.leader();
            String follower = cluster.follower();
            eventually(
                    "the cluster has feeds",
                    SecureNode.PATIENCE,
                    () -> cluster.status(leader).getClusterVersion() >= 7);
            long dict = open(writer);
            long after = subscribe(writer);
            ManagedChannel shared = channel(cluster.client(leader));
            RawWatch slow = RawWatch.start(shared, FEED, after);
            List<RawWatch> fast = List.of(
                    RawWatch.start(shared, FEED, after),
                    RawWatch.start(channel(cluster.client(follower)), FEED, after));
            List<Long> revisions = new ArrayList<>();
            for (int i = 0; i < 24; i++) { // more than the recent batches and the windows of HTTP/2 hold
                revisions.add(put(writer, dict, 1_000_000));
                assertThat(fast.get(0).through(revisions.get(i))).hasSize(1);
            }

            long last = revisions.get(revisions.size() - 1);
            for (RawWatch watch : List.of(slow, fast.get(1))) {
                assertThat(watch.through(last))
                        .extracting(WatchEvent::getRevision)
                        .isEqualTo(revisions);
            }
            assertThat(cluster.status(leader).getWatches()).isEqualTo(2);

            cluster.stop(leader);
            assertThat(slow.status().getDescription()).isEqualTo("This node stops.");
            cluster.configs().names().stream()
                    .filter(name -> !name.equals(leader) && !name.equals(follower))
                    .forEach(cluster::stop);
            assertThat(fast.get(1).status().getDescription()).contains("no leader");
            assertThat(cluster.fatalErrors()).isEmpty();
        }
    }

    @Test
    void watch_needsCredentials_andEndsWhenTheyAreRevoked(@TempDir Path folder) throws Exception {
        try (SecureNode node = new SecureNode(folder, configs -> {})) {
            TrialAccess.enable(node.root);
            channels.addAll(List.of(node.channel(node.anonymous()), node.channel(node.login("app"))));
            try (RawStream writer = node.stream(node.login("root"))) {
                long dict = open(writer);
                long after = subscribe(writer);
                assertThat(RawWatch.start(channels.get(0), FEED, after).status().getCode())
                        .isEqualTo(Status.Code.UNAUTHENTICATED);
                assertThat(RawWatch.start(channels.get(1), FEED, after - 1)
                                .ended()
                                .getCode())
                        .isEqualTo(RefusalCode.COMPACTED);
                RawWatch watch = RawWatch.start(channels.get(1), FEED, after);
                assertThat(watch.through(put(writer, dict, 1))).hasSize(1);

                node.change(AccessChange.newBuilder().setRemoveUser("app"));

                assertThat(watch.status().getCode()).isEqualTo(Status.Code.UNAUTHENTICATED);
                eventually(
                        "the audit log has it",
                        SecureNode.PATIENCE,
                        () -> node.audit("refusals").contains("Watch"));
            }
        }
    }

    private long open(RawStream writer) {
        writer.send(RawStream.hello().setTtlMillis(300_000));
        assertThat(writer.next().hasWelcome()).isTrue();
        return writer.call(Requests.openDict(++sequence, FEED.getName()))
                .getDone()
                .getOpened()
                .getObject();
    }

    private long subscribe(RawStream writer) {
        Command subscribe = Command.newBuilder()
                .setSequence(++sequence)
                .setSubscribe(Subscribe.newBuilder().setFeed(FEED))
                .build();
        return writer.call(subscribe).getDone().getRevision();
    }

    private long put(RawStream writer, long dict, int bytes) {
        Command put = Requests.put(++sequence, dict, Requests.integer(sequence), Requests.binary(new byte[bytes]));
        return writer.call(put).getDone().getRevision();
    }

    private ManagedChannel channel(Endpoint address) {
        ManagedChannel channel = NettyChannelBuilder.forAddress(address.host(), address.port())
                .usePlaintext()
                .build();
        channels.add(channel);
        return channel;
    }
}
