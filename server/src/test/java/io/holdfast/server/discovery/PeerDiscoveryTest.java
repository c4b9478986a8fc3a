// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.holdfast.protocol.v1.AdminGrpc;
import io.holdfast.protocol.v1.PreVoteRequest;
import io.holdfast.protocol.v1.PreVoteResponse;
import io.holdfast.server.config.Endpoint;
import io.holdfast.server.fixture.Configs;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests requests of n1. Nodes n2 and n3 grant their pre-votes, n4 denies it, n5 never answers, and n6 is down. */
@Timeout(30)
class PeerDiscoveryTest {
    private static final Duration LONGER_THAN_THE_TEST = Duration.ofMinutes(5);

    @TempDir
    private Path folder;

    private final List<Server> servers = new ArrayList<>();
    private Configs configs;
    private PeerDiscovery peers;

    @BeforeEach
    void start() throws IOException {
        configs = Configs.of("votes", folder, 6);
        answer(configs, "n2", true);
        answer(configs, "n3", true);
        answer(configs, "n4", false);
        serve(configs, "n5", new AdminGrpc.AdminImplBase() {
            @Override
            public void preVote(PreVoteRequest request, StreamObserver<PreVoteResponse> caller) {}
        });
        peers = new PeerDiscovery(configs.node("n1"), Optional.empty(), () -> "", List::of);
    }

    private void answer(Configs configs, String node, boolean isGranted) throws IOException {
        serve(configs, node, new AdminGrpc.AdminImplBase() {
            @Override
            public void preVote(PreVoteRequest request, StreamObserver<PreVoteResponse> caller) {
                caller.onNext(PreVoteResponse.newBuilder().setGranted(isGranted).build());
                caller.onCompleted();
            }
        });
    }

    private void serve(Configs configs, String node, AdminGrpc.AdminImplBase service) throws IOException {
        Endpoint endpoint = configs.member(node).client();
        servers.add(NettyServerBuilder.forAddress(new InetSocketAddress(endpoint.host(), endpoint.port()))
                .addService(service)
                .build()
                .start());
    }

    @AfterEach
    void stop() {
        peers.close();
        servers.forEach(Server::shutdownNow);
    }

    private boolean grant(int needed, String... nodes) {
        return peers.requestPreVotes(List.of(nodes), PreVoteRequest.getDefaultInstance(), needed, LONGER_THAN_THE_TEST);
    }

    @Test
    void grant_byEnoughNodes_doesNotWaitForTheRest() {
        assertThat(grant(2, "n5", "n2", "n4", "n3")).isTrue();
    }

    @Test
    void grant_byTooFewNodes_isFalse() {
        assertThat(grant(2, "n2", "n4", "n6")).isFalse();
        assertThat(grant(1)).as("there is nobody to ask").isFalse();
    }

    @Test
    void grant_thatIsImpossible_doesNotWaitForTheRest() {
        assertThat(grant(2, "n5", "n4")).isFalse();
    }

    @Test
    void grant_afterTheDeadline_isFalse() {
        assertThat(peers.requestPreVotes(List.of("n5"), PreVoteRequest.getDefaultInstance(), 1, Duration.ofMillis(50)))
                .isFalse();
    }

    @Test
    void firstRequest_afterTheNodeHasStarted_reachesIt() throws IOException {
        assertThat(grant(1, "n6")).isFalse();

        answer(configs, "n6", true);

        assertThat(grant(1, "n6")).isTrue();
    }
}
