// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import static io.holdfast.server.fixture.Eventually.eventually;
import static io.holdfast.server.fixture.Requests.add;
import static io.holdfast.server.fixture.Requests.openValue;
import static io.holdfast.server.fixture.Requests.value;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.StatusRuntimeException;
import io.holdfast.protocol.v1.IdentifyRequest;
import io.holdfast.protocol.v1.Identity;
import io.holdfast.protocol.v1.NotLeader;
import io.holdfast.protocol.v1.PreVoteRequest;
import io.holdfast.protocol.v1.RemoveMemberRequest;
import io.holdfast.protocol.v1.ReplaceMemberRequest;
import io.holdfast.protocol.v1.StaleReadRequest;
import io.holdfast.protocol.v1.TransferLeadershipRequest;
import io.holdfast.server.fixture.Configs;
import io.holdfast.server.fixture.LocalCluster;
import io.holdfast.server.fixture.RawStream;
import io.holdfast.server.raft.PeerIds;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the answers of followers, and the requests that a leader refuses. */
class FollowerIT {
    @TempDir
    private static Path folder;

    private static LocalCluster cluster;

    @BeforeAll
    static void start() {
        cluster = new LocalCluster(Configs.of("roles", folder, 3));
        cluster.startAll().awaitReady();
    }

    @AfterAll
    static void stop() {
        cluster.close();
        assertThat(cluster.fatalErrors()).isEmpty();
    }

    @Test
    void follower_sendsClientsToTheLeader() {
        String leader = cluster.leader();
        try (RawStream stream = RawStream.to(cluster.client(cluster.follower()))) {
            stream.send(RawStream.hello());

            NotLeader hint = stream.next().getNotLeader();
            assertThat(hint.getLeader()).isEqualTo(leader);
            assertThat(hint.getLeaderAddress()).isEqualTo(cluster.client(leader).toString());
            assertThat(hint.getMembersList()).hasSize(3);
            assertThatThrownBy(stream::next).isInstanceOf(RawStream.StreamEndedException.class);
        }
    }

    @Test
    void leadersWork_isRefusedByAFollower_whichNamesTheLeader() {
        String leader = cluster.leader();

        assertThatThrownBy(() -> cluster.admin(cluster.follower())
                        .transferLeadership(TransferLeadershipRequest.getDefaultInstance()))
                .isInstanceOf(StatusRuntimeException.class)
                .hasMessageContaining("this node does not lead; use " + leader + " at " + cluster.client(leader));
    }

    @Test
    void follower_answersStaleReads() {
        try (RawStream stream = RawStream.to(cluster.client(cluster.leader()))) {
            stream.open();
            long object =
                    stream.call(openValue(1, "stale")).getDone().getOpened().getObject();
            stream.call(add(2, object, 7));
            String follower = cluster.follower();

            eventually(
                    "the follower has applied it",
                    Duration.ofSeconds(10),
                    () -> cluster.admin(follower)
                                    .staleRead(StaleReadRequest.newBuilder()
                                            .setQuery(value(1, object))
                                            .build())
                                    .getAnswer()
                                    .getValue()
                                    .getValue()
                                    .getInteger()
                            == 7);
        }
    }

    @Test
    void leader_doesNotRemoveItself_andReplacesNoUnknownName() {
        assertThatThrownBy(() -> cluster.admin(cluster.leader())
                        .removeMember(RemoveMemberRequest.newBuilder()
                                .setNode(cluster.leader())
                                .build()))
                .hasMessageContaining("the leader cannot remove itself; transfer leadership first");
        assertThatThrownBy(() -> cluster.admin(cluster.leader())
                        .replaceMember(
                                ReplaceMemberRequest.newBuilder().setNode("n9").build()))
                .hasMessageContaining("there is no member n9");
    }

    @Test
    void follower_ofAHealthyLeader_grantsNoPreVote() {
        Identity leader = cluster.admin(cluster.leader()).identify(IdentifyRequest.getDefaultInstance());
        PreVoteRequest candidate = PreVoteRequest.newBuilder()
                .setLeader(PeerIds.of(leader.getNode(), leader.getIncarnation()).toString())
                .setLastLogTerm(Long.MAX_VALUE)
                .build();

        assertThat(cluster.admin(cluster.follower()).preVote(candidate).getGranted())
                .isFalse();
    }

    @Test
    void healthyNode_isNotReplaced() {
        for (String node : List.of(cluster.leader(), cluster.follower())) {
            ReplaceMemberRequest request =
                    ReplaceMemberRequest.newBuilder().setNode(node).build();
            assertThat(cluster.admin(cluster.leader()).replaceMember(request).getRemovedPeer())
                    .isEmpty();
        }
        cluster.requireEqualHashes();
    }
}
