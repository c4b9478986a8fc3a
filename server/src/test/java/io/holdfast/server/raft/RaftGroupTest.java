// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import static io.holdfast.server.fixture.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.server.fixture.Configs;
import io.holdfast.server.metrics.ApplyMetrics;
import io.holdfast.statemachine.Kernel;
import io.holdfast.statemachine.core.ApplyResult;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.log.LogEntry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.proto.RaftProtos;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests three Raft members without gateways. No pulse is in flight here, which would hide a bug of the rounds. */
@Timeout(120)
@Tag("slow")
class RaftGroupTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final RaftGroupId group = RaftGroupId.randomId();
    private final Map<String, RaftNode> nodes = new ConcurrentHashMap<>();
    private final List<String> fatalErrors = new CopyOnWriteArrayList<>();
    private final AtomicInteger reads = new AtomicInteger();
    private volatile String leader;
    private volatile ReplicatedLog log;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        Configs configs = Configs.of("group", folder, 3);
        List<RaftPeer> peers = configs.names().stream()
                .map(name -> configs.node(name).self())
                .map(member -> PeerIds.peer(
                        RaftPeerId.valueOf(member.name() + "~1"),
                        member.raft().toString(),
                        member.client().toString()))
                .toList();
        for (RaftPeer peer : peers) {
            String name = PeerIds.node(peer.getId());
            nodes.put(
                    name,
                    RaftNode.start(
                            configs.node(name),
                            Optional.empty(),
                            new RaftNode.Member(
                                    group, peer.getId(), peers, Files.createDirectories(folder.resolve(name))),
                            () -> Long.MAX_VALUE,
                            new RaftObservers(
                                    (reason, cause) -> fatalErrors.add(reason),
                                    listener(name),
                                    StateListener.NONE,
                                    new ApplyMetrics(new SimpleMeterRegistry()))));
        }
        eventually("a node leads", PATIENCE, () -> log != null);
        log.append(batch()).join();
        reads.set(0);
    }

    @AfterEach
    void stop() throws IOException {
        List<String> errors = List.copyOf(fatalErrors);
        for (RaftNode node : nodes.values()) {
            node.close();
        }
        assertThat(errors).isEmpty();
    }

    @Test
    void round_needsOneFollower_andNoEntry() throws IOException {
        long index = nodes.get(leader).committedIndex();
        followers().get(0).server().getServerRpc().close();

        log.confirm(batch()).join();

        assertThat(reads).hasValue(1);
        assertThat(nodes.get(leader).committedIndex()).isEqualTo(index);
    }

    @Test
    void isolatedLeader_readsNothing_evenRightAfterARound() throws IOException {
        log.confirm(batch()).join();
        for (RaftNode follower : followers()) {
            follower.server().getServerRpc().close();
        }

        assertThatThrownBy(log.confirm(batch())::join).isInstanceOf(CompletionException.class);

        assertThat(reads).hasValue(1);
    }

    @Test
    void leader_readsNothing_afterAMajorityHasVotedInALaterTerm() throws IOException {
        ReplicatedLog deposed = log;
        List<RaftNode> others = followers();
        long term = nodes.get(leader).info().getCurrentTerm() + 1;
        for (int i = 0; i < 2; i++) {
            RaftProtos.RequestVoteRequestProto.Builder vote =
                    RaftProtos.RequestVoteRequestProto.newBuilder().setCandidateTerm(term);
            vote.getServerRequestBuilder()
                    .setRequestorId(others.get(1 - i).id().toByteString())
                    .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(group));
            assertThat(others.get(i).server().requestVote(vote.build()).getTerm())
                    .isEqualTo(term);
        }

        assertThatThrownBy(deposed.confirm(batch())::join).isInstanceOf(CompletionException.class);

        assertThat(reads).hasValue(0);
    }

    @Test
    void probes_tellTheLeaderWhetherTheFollowersHaveRoom() throws IOException {
        RaftNode leading = nodes.get(leader);
        AtomicBoolean hasRoom = new AtomicBoolean(true);
        AtomicInteger losses = new AtomicInteger();
        leading.roomReports().attach(() -> false, losses::incrementAndGet);
        followers().get(0).roomReports().attach(() -> true, () -> {});
        followers().get(1).roomReports().attach(hasRoom::get, () -> {});
        eventually("both have room", PATIENCE, leading::followersHaveRoom);

        int before = losses.get();
        hasRoom.set(false);
        eventually("a low disk wakes the leader", PATIENCE, () -> losses.get() > before);
        assertThat(leading.followersHaveRoom()).isFalse();

        hasRoom.set(true);
        eventually("both have room again", PATIENCE, leading::followersHaveRoom);
        int later = losses.get();
        followers().get(0).server().getServerRpc().close();
        eventually("a failed request wakes the leader", PATIENCE, () -> losses.get() > later);
    }

    @Test
    void requestForAnotherIncarnation_isRefused() {
        RaftPeer follower = nodes.get(leader).peers().stream()
                .filter(peer -> !PeerIds.node(peer.getId()).equals(leader))
                .findFirst()
                .orElseThrow();
        RaftPeer predecessor = RaftPeer.newBuilder(follower)
                .setId(PeerIds.node(follower.getId()) + "~0")
                .build();
        var transport = nodes.get(leader).server().getServerRpc();
        transport.addRaftPeers(List.of(predecessor));
        RaftProtos.AppendEntriesRequestProto.Builder append = RaftProtos.AppendEntriesRequestProto.newBuilder();
        append.getServerRequestBuilder().setReplyId(predecessor.getId().toByteString());

        assertThatThrownBy(() -> transport.appendEntries(append.build()))
                .hasMessageContaining("but this node is " + follower.getId());
    }

    @Test
    void transfer_resetsAPriorityOfTheLeader() throws IOException {
        RaftNode first = nodes.get(leader);
        RaftNode next = followers().get(0);
        List<RaftPeer> raised = first.peers().stream()
                .map(peer -> RaftPeer.newBuilder(peer)
                        .setPriority(peer.getId().equals(first.id()) ? 1 : 0)
                        .build())
                .toList();
        RatisLog.requireSuccess(first.server()
                .setConfiguration(
                        new SetConfigurationRequest(first.clientId(), first.id(), group, first.nextCall(), raised)));

        new GroupMembership(first).transfer(next.id(), PATIENCE.toMillis());

        assertThat(next.info().isLeader()).isTrue();
    }

    private List<RaftNode> followers() {
        return nodes.values().stream().filter(node -> node != nodes.get(leader)).toList();
    }

    private LeadershipListener listener(String name) {
        return new LeadershipListener() {
            @Override
            public void leadershipGained(long term, Kernel kernel, ReplicatedLog gained) {
                leader = name;
                log = gained;
            }

            @Override
            public void leadershipLost(long term) {}
        };
    }

    private LogBatch batch() {
        return new LogBatch(LogEntry.getDefaultInstance(), new LogBatch.Listener() {
            @Override
            public void onCommitted() {}

            @Override
            public void onPosition(int position, ReadContext context) {
                reads.incrementAndGet();
            }

            @Override
            public void applied(ApplyResult applied) {}

            @Override
            public void confirmed() {}
        });
    }
}
