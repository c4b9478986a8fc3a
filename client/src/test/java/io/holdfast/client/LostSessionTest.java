// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.errors.ClientClosedException;
import io.holdfast.client.errors.LeaseLostException;
import io.holdfast.client.errors.SessionLostException;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.queue.SharedQueue;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the cluster ends a lost session before the client opens the next one or is closed. */
@Timeout(60)
class LostSessionTest {
    private static final long MORE_THAN_TTL = Duration.ofSeconds(11).toNanos();

    private final AtomicLong ahead = new AtomicLong();

    private HoldfastClient connect(FakeCluster cluster) {
        return cluster.client().clock(() -> System.nanoTime() + ahead.get()).connect();
    }

    /** Advances the client's clock, so that the client loses its session while the cluster keeps it. */
    private void loseSession(HoldfastClient client) {
        long lost = client.sessionId();
        ahead.addAndGet(MORE_THAN_TTL);
        awaitOther(lost, client);
    }

    private static void awaitOther(long lost, HoldfastClient client) {
        while (client.sessionId() == lost) {
            Thread.onSpinWait();
        }
    }

    @Test
    void sessionThatTheClientGivesUp_isEnded_beforeTheNextOpens() throws Exception {
        try (FakeCluster cluster = new FakeCluster(3);
                HoldfastClient client = connect(cluster)) {
            for (int i = 0; i < 3; i++) {
                LockHandle held = client.lock("lock").acquire();
                SharedQueue<String> queue = client.queue("queue", String.class);
                CompletableFuture<String> taken = queue.takeAsync();

                loseSession(client);

                LockHandle again = client.lock("lock").tryAcquire(Duration.ZERO);
                assertThat(again).as("the lost session does not hold it").isNotNull();
                assertThatThrownBy(taken::join).hasCauseInstanceOf(SessionLostException.class);
                queue.put("item");
                assertThat(queue.poll()).isEqualTo("item");
                assertThat(cluster.openSessions()).isEqualTo(1);
                assertThat(held.isHeld()).isFalse();
                again.release();
            }
        }
    }

    /**
     * The clock of a suspended machine can stand still. The client then learns from the first answer that its session
     * has ended.
     */
    @Test
    void sessionThatEndedWhileTheClockStoodStill_isLostWithTheFirstAnswer() throws Exception {
        try (FakeCluster cluster = new FakeCluster(1);
                HoldfastClient client = connect(cluster)) {
            LockHandle held = client.lock("lock").acquire();
            long first = client.sessionId();
            cluster.lead(-1);
            cluster.breakStreams();
            cluster.expireSessions();
            cluster.lead(0);

            awaitOther(first, client);

            assertThatThrownBy(held::release).isInstanceOf(LeaseLostException.class);
            assertThat(client.lock("lock").tryLock()).isTrue();
        }
    }

    @Test
    void close_whileNobodyLeads_looksForTheLeader_thatEndsTheSession() throws Exception {
        try (FakeCluster cluster = new FakeCluster(3);
                HoldfastClient client = connect(cluster)) {
            LockHandle held = client.lock("lock").acquire();
            cluster.lead(-1);
            cluster.breakStreams();

            closeUntilThereIsALeader(client, cluster);

            cluster.await(() -> cluster.openSessions() == 0);
            assertThat(cluster.isLocked("lock")).isFalse();
            assertThat(held.isHeld()).isFalse();
        }
    }

    @Test
    void close_beforeTheNextSessionIsOpen_endsTheLostOne() throws Exception {
        try (FakeCluster cluster = new FakeCluster(3);
                HoldfastClient client = connect(cluster)) {
            LockHandle held = client.lock("lock").acquire();
            cluster.lead(-1);
            cluster.breakStreams();
            loseSession(client);

            closeUntilThereIsALeader(client, cluster);

            cluster.await(() -> cluster.openSessions() == 0);
            assertThat(cluster.isLocked("lock")).isFalse();
            assertThat(held.isHeld()).isFalse();
        }
    }

    /** Takes an item, whose acknowledgement is lost with the leader. */
    private static void takeBeforeAnOutage(HoldfastClient client, FakeCluster cluster) throws Exception {
        SharedQueue<String> queue = client.queue("queue", String.class);
        queue.put("item");
        cluster.loseAcknowledgements(true);
        assertThat(queue.poll()).isEqualTo("item");
        cluster.await(() -> cluster.lostAcknowledgements() == 1);
        cluster.lead(-1);
        cluster.breakStreams();
        cluster.loseAcknowledgements(false);
    }

    @Test
    void receivedItem_doesNotReturnWithTheLostSession() throws Exception {
        try (FakeCluster cluster = new FakeCluster(3);
                HoldfastClient client = connect(cluster)) {
            takeBeforeAnOutage(client, cluster);
            loseSession(client);
            cluster.lead(2);
            awaitOther(0, client);

            assertThat(cluster.openSessions()).isEqualTo(1);
            assertThat(cluster.takenBack()).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void receivedItem_doesNotReturn_ifTheClientIsClosedDuringTheOutage(boolean isLost) throws Exception {
        try (FakeCluster cluster = new FakeCluster(3);
                HoldfastClient client = connect(cluster)) {
            takeBeforeAnOutage(client, cluster);
            if (isLost) {
                loseSession(client);
            }
            closeUntilThereIsALeader(client, cluster);

            cluster.await(() -> cluster.openSessions() == 0);
            assertThat(cluster.takenBack()).isZero();
        }
    }

    @Test
    void itemThatArrivesAfterClose_returns_andNoCallerGetsIt() throws Exception {
        try (FakeCluster cluster = new FakeCluster(1)) {
            CompletableFuture<String> taken;
            try (HoldfastClient client = connect(cluster)) {
                SharedQueue<String> queue = client.queue("queue", String.class);
                queue.put("item");
                cluster.muteUntilClose();
                taken = queue.takeAsync();
                cluster.await(() -> cluster.returnable() == 1);
            }

            assertThatThrownBy(taken::join).hasCauseInstanceOf(ClientClosedException.class);
            assertThat(cluster.takenBack()).isEqualTo(1);
        }
    }

    private static void closeUntilThereIsALeader(HoldfastClient client, FakeCluster cluster) throws Exception {
        CompletableFuture<Void> closing = CompletableFuture.runAsync(client::close);
        while (client.state() != ConnectionState.CLOSED) {
            Thread.onSpinWait();
        }
        cluster.lead(2);
        closing.get(20, TimeUnit.SECONDS);
    }

    @Test
    void callsBeforeTheNextSessionIsOpen_areCheckedAgainstTheLimitsOfTheLast() throws Exception {
        try (FakeCluster cluster = new FakeCluster(1)) {
            cluster.maxFrameBytes = 3 << 20;
            try (HoldfastClient client = cluster.client().connect()) {
                SharedQueue<byte[]> queue = client.queue("q", byte[].class);
                long first = client.sessionId();
                cluster.lead(-1);
                cluster.expireSessions();
                awaitOther(first, client);
                byte[] large = new byte[1000 << 10];

                CompletableFuture<Void> two = queue.putAllAsync(List.of(large, large));
                assertThatThrownBy(() -> queue.putAsync(new byte[2 << 20]))
                        .isInstanceOf(IllegalArgumentException.class)
                        .hasMessageContaining("limits.value-bytes");
                assertThatThrownBy(() -> queue.putAllAsync(List.of(large, large, large)))
                        .isInstanceOf(IllegalArgumentException.class)
                        .hasMessageContaining("Use several commands");
                cluster.lead(0);

                two.get(20, TimeUnit.SECONDS);
                assertThat(queue.take()).hasSameSizeAs(large);
            }
        }
    }
}
