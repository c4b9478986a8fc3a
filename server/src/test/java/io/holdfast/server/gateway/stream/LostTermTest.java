// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import static io.holdfast.server.fixture.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.holdfast.protocol.v1.KeepAliveAnswer;
import io.holdfast.protocol.v1.NotLeader;
import io.holdfast.server.fixture.Configs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests a node that leads again before it has ended the streams of its previous term. */
class LostTermTest {
    private final CountDownLatch mayEnd = new CountDownLatch(1);
    private final LeadingGateway node =
            new LeadingGateway(Configs.of("terms", Path.of("unused"), 1), new EmptyDirectory() {

                @Override
                public NotLeader hint() {
                    try {
                        mayEnd.await();
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                    return NotLeader.getDefaultInstance();
                }
            });

    @AfterEach
    void close() {
        mayEnd.countDown();
        node.close();
    }

    @Test
    void streamsOfTheNextTerm_stay() {
        FakeClient old = new FakeClient();
        node.greet(old);
        FakeTransport<KeepAliveAnswer> oldKeepAlives = new FakeTransport<>();
        node.gateway.service().keepAlive(oldKeepAlives);
        node.gateway.leadership().leadershipLost(1);
        node.gateway.leadership().leadershipGained(2, node.kernel, node::apply);
        SessionStream next = node.greet(new FakeClient());
        FakeTransport<KeepAliveAnswer> nextKeepAlives = new FakeTransport<>();
        node.gateway.service().keepAlive(nextKeepAlives);

        mayEnd.countDown();

        eventually("the old streams are ended", Duration.ofSeconds(10), () -> oldKeepAlives.completed);
        assertThat(oldKeepAlives.status.getCode()).isEqualTo(Status.Code.UNAVAILABLE);
        assertThat(old.frames.get(old.frames.size() - 1).hasNotLeader()).isTrue();
        assertThat(next.isClosed()).isFalse();
        assertThat(nextKeepAlives.completed).isFalse();
    }
}
