// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.FakeCluster;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.errors.ClientClosedException;
import io.holdfast.client.errors.ClusterUnavailableException;
import io.holdfast.client.event.SharedEvent;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the choice of the node that answers a stale read. */
@Timeout(60)
class StaleReadsTest {
    private static final int NODES = 3;

    private final FakeCluster cluster = new FakeCluster(NODES);
    private final HoldfastClient client = cluster.client().connect();
    private final SharedEvent event = client.event("e");

    /** Checks the answers. Each node is asked first once. */
    private void requireAnswers() {
        for (int i = 0; i < NODES; i++) {
            assertThat(event.isSetStale().value()).isTrue();
        }
    }

    @Test
    void aNodeThatDoesNotKnowTheObjectYet_isPassedOver() {
        try (cluster;
                client) {
            event.set();
            requireAnswers();
            cluster.fallBehind(1);
            cluster.fallBehind(2);
            requireAnswers();
        }
    }

    @Test
    void aNodeThatIsDead_isPassedOver() {
        try (cluster;
                client) {
            event.set();
            cluster.kill(1);
            requireAnswers();
        }
    }

    @Test
    void whenNoNodeKnowsTheObject_theErrorSaysSo() {
        try (cluster;
                client) {
            for (int i = 0; i < NODES; i++) {
                cluster.fallBehind(i);
            }
            assertThatThrownBy(event::isSetStale)
                    .isInstanceOf(ClusterUnavailableException.class)
                    .hasMessageContaining("has not applied the creation of the object");
        }
    }

    @Test
    void busyNodes_areAskedAgain() {
        try (cluster;
                client) {
            event.set();
            requireAnswers();

            cluster.staleReadsToRefuse.set(2 * NODES);

            requireAnswers();
        }
    }

    @Test
    void nodesThatStayBusy_failTheRead() {
        try (cluster;
                client) {
            cluster.staleReadsToRefuse.set(Long.MAX_VALUE);

            assertThatThrownBy(event::isSetStale)
                    .isInstanceOf(ClusterUnavailableException.class)
                    .hasMessageContaining("too many stale reads");
        }
    }

    @Test
    void interruptedThread_getsItsAnswer_andKeepsItsStatus() {
        try (cluster;
                client) {
            Thread.currentThread().interrupt();
            assertThat(event.isSetStale().value()).isFalse();
            assertThat(Thread.interrupted()).isTrue();
        }
    }

    @Test
    void answer_isNotReadByTheEventLoopOfTheSession() throws Exception {
        CompletableFuture<String> reader = new CompletableFuture<>();
        try (cluster;
                client;
                HoldfastClient observed = cluster.client()
                        .addObserver(operation -> result -> {
                            if (operation.equals("rpc.StaleRead")) {
                                reader.complete(Thread.currentThread().getName());
                            }
                        })
                        .connect()) {
            observed.event("e").isSetStale();

            assertThat(reader.get()).doesNotStartWith("holdfast-io");
        }
    }

    @Test
    void aClosedClient_saysThatItIs() {
        try (cluster) {
            client.close();
            assertThatThrownBy(event::isSetStale).isInstanceOf(ClientClosedException.class);
        }
    }
}
