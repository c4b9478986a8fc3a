// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import static io.holdfast.server.fixture.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.v1.Hello;
import io.holdfast.protocol.v1.NotLeader;
import io.holdfast.server.fixture.Configs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests clients that connect while the cluster elects a leader. */
class ElectionTest {
    private static final class Directory extends EmptyDirectory {
        private volatile boolean electing;
        private volatile String leader = "n2:1";

        @Override
        public boolean isElecting() {
            return electing;
        }

        @Override
        public NotLeader hint() {
            return NotLeader.newBuilder().setLeaderAddress(leader).build();
        }
    }

    private final Directory directory = new Directory();
    private final LeadingGateway node = new LeadingGateway(Configs.of("electing", Path.of("unused"), 1), directory);
    private final FakeClient client = new FakeClient();

    @BeforeEach
    void loseLeadership() {
        node.gateway.leadership().leadershipLost(1);
        directory.electing = true;
    }

    @AfterEach
    void close() {
        node.close();
    }

    private SessionStream hello() {
        return node.hello(client, Hello.newBuilder());
    }

    @Test
    void client_learnsTheNewLeader_asSoonAsThisNodeDoes() {
        hello();
        assertThat(client.frames).isEmpty();

        directory.leader = "n3:1";
        directory.electing = false;
        node.gateway.streams().answerWaitingClients();

        assertThat(client.frames).hasSize(1);
        assertThat(client.frames.get(0).getNotLeader().getLeaderAddress()).isEqualTo("n3:1");
    }

    @Test
    void client_isWelcomed_ifThisNodeIsElected() {
        hello();
        node.gateway.leadership().leadershipGained(2, node.kernel, node::apply);
        node.gateway.streams().answerWaitingClients();

        eventually("it is welcomed", Duration.ofSeconds(10), () -> !client.frames.isEmpty());
        assertThat(client.frames.get(0).hasWelcome()).isTrue();
    }

    @Test
    void client_isReferred_ifTheElectionTakesLong() {
        SessionStream stream = hello();
        HelloQueue queue = new HelloQueue();
        List<SessionStream> referred = new ArrayList<>();
        queue.add(stream, Hello.getDefaultInstance(), 0);

        queue.answer(HelloQueue.MAX_WAIT_NANOS - 1, (waiting, hello) -> false, referred::add);
        assertThat(referred).isEmpty();
        queue.answer(HelloQueue.MAX_WAIT_NANOS, (waiting, hello) -> false, referred::add);
        queue.answer(HelloQueue.MAX_WAIT_NANOS, (waiting, hello) -> false, referred::add);
        assertThat(referred).containsExactly(stream);
    }

    @Test
    void housekeeping_isWoken_whenTheHelloWaits() {
        List<Boolean> waits = new ArrayList<>();
        node.gateway
                .streams()
                .afterEachHello(() -> waits.add(node.gateway.streams().answerWaitingClients()));
        hello();
        assertThat(waits).containsExactly(true);
    }
}
