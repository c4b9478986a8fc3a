// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ch.qos.logback.classic.Level;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.holdfast.protocol.v1.AdminGrpc;
import io.holdfast.protocol.v1.PreVoteRequest;
import io.holdfast.protocol.v1.PreVoteResponse;
import io.holdfast.server.config.Endpoint;
import io.holdfast.server.config.FreePorts;
import io.holdfast.server.fixture.Configs;
import io.holdfast.server.fixture.FakeNames;
import io.holdfast.server.fixture.LogCapture;
import io.holdfast.server.raft.PeerIds;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.protocol.RaftPeer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the requests of n1 to n2, which has host names and moves. */
@Timeout(60)
class MovedPeerTest {
    private final FakeNames names = new FakeNames();
    private final int port = FreePorts.next().port();
    private final List<Server> servers = new ArrayList<>();
    private final LogCapture log = new LogCapture(PeerNames.class.getName(), Level.INFO);
    private PeerDiscovery peers;

    @BeforeEach
    void start(@TempDir Path folder) {
        RaftPeer other = PeerIds.peer(PeerIds.of("n2", "1"), "n2-raft:1", "n2:" + port);
        peers = new PeerDiscovery(
                Configs.of("moves", folder, 2).node("n1"),
                Optional.empty(),
                () -> "",
                () -> List.of(other),
                names.addresses);
    }

    @AfterEach
    void stop() {
        peers.close();
        servers.forEach(Server::shutdownNow);
        names.close();
        log.close();
    }

    private void serve(String ip, boolean grants) throws IOException {
        assumeTrue(FakeNames.isLocal(ip), "needs the address " + ip);
        servers.add(NettyServerBuilder.forAddress(new Endpoint(ip, port).resolve())
                .addService(new AdminGrpc.AdminImplBase() {
                    @Override
                    public void preVote(PreVoteRequest request, StreamObserver<PreVoteResponse> caller) {
                        caller.onNext(
                                PreVoteResponse.newBuilder().setGranted(grants).build());
                        caller.onCompleted();
                    }
                })
                .build()
                .start());
    }

    private boolean grants(Duration within) {
        return peers.requestPreVotes(List.of("n2"), PreVoteRequest.getDefaultInstance(), 1, within);
    }

    private void publish(String... ips) {
        names.publish("n2", ips);
        names.awaitLookUp("n2");
    }

    @Test
    void firstRequestAfterAMove_usesTheNewAddress_althoughTheOldConnectionIsOpen() throws IOException {
        serve("127.0.0.1", false);
        serve("127.0.0.2", true);
        publish("127.0.0.1");
        assertThat(grants(FakeNames.PATIENCE)).isFalse();

        publish("127.0.0.2");

        assertThat(grants(FakeNames.PATIENCE)).isTrue();
    }

    @Test
    void firstRequestAfterTheNameHasAppeared_triesAllItsAddresses() throws IOException {
        serve("127.0.0.2", true);
        assertThat(grants(FakeNames.PATIENCE)).isFalse();

        publish("127.0.0.1", "127.0.0.2");

        assertThat(grants(FakeNames.PATIENCE)).isTrue();
    }

    @Test
    void hungNameService_failsARequestAtItsDeadline_unlessTheNameWasResolvedBefore() throws IOException {
        serve("127.0.0.1", true);
        names.hang("n2");
        assertThat(grants(Duration.ofMillis(10))).isFalse();

        publish("127.0.0.1");
        names.hang("n2");

        assertThat(grants(FakeNames.PATIENCE)).isTrue();
    }

    @Test
    void namesOfBothPorts_areFollowed_andEachChangeIsLoggedOnce() {
        publish("127.0.0.1");
        names.awaitLookUp("n2-raft");
        peers.followNames();
        peers.followNames();
        publish();
        peers.followNames();
        publish("127.0.0.2");
        peers.followNames();

        assertThat(log.text().lines().map(String::strip))
                .containsExactly(
                        "waiting for the host name of another node host=n2-raft cause=n2-raft: no such name",
                        "host name not resolved; using its last addresses host=n2 addresses=[127.0.0.1] cause=n2: no such name",
                        "host name resolved host=n2 addresses=[127.0.0.2] before=[127.0.0.1]");
    }
}
