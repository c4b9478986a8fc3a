// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.errors.ClientClosedException;
import io.holdfast.client.errors.ClusterUnavailableException;
import io.holdfast.client.errors.ResourceExhaustedException;
import io.holdfast.client.errors.SessionLostException;
import io.holdfast.client.event.SharedEvent;
import io.holdfast.client.value.SharedValue;
import io.holdfast.client.value.Typecode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests connections, sessions and repeated requests against a cluster with errors. */
@Timeout(60)
class SessionTest {

    private static SharedValue<Long> counter(HoldfastClient client) {
        return client.value("counter", Typecode.INT64, 0L);
    }

    @Test
    void connect_toAFollower_findsTheLeader() {
        try (FakeCluster cluster = new FakeCluster(3)) {
            cluster.lead(2);
            try (HoldfastClient client = cluster.client().connect()) {
                assertThat(counter(client).addAndGet(1L)).isEqualTo(1);
                assertThat(client.state()).isEqualTo(ConnectionState.CONNECTED);
            }
            assertThat(cluster.openSessions()).isZero();
        }
    }

    @Test
    void connect_whenNobodyLeads_failsAfterTheConnectTimeout() {
        try (FakeCluster cluster = new FakeCluster(2)) {
            cluster.lead(-1);
            assertThatThrownBy(() -> cluster.client()
                            .connectTimeout(Duration.ofMillis(300))
                            .connect())
                    .isInstanceOf(ClusterUnavailableException.class)
                    .hasMessageContaining("Nothing was sent");
        }
    }

    @Test
    void call_whileNoSessionIsOpen_waitsTheConnectTimeout_fromTheCall() {
        AtomicLong ahead = new AtomicLong();
        Duration eight = Duration.ofSeconds(8);
        try (FakeCluster cluster = new FakeCluster(1);
                HoldfastClient client = cluster.client()
                        .clock(() -> System.nanoTime() + ahead.get())
                        .connectTimeout(Duration.ofMinutes(10))
                        .connect()) {
            SharedValue<Long> counter = counter(client);
            cluster.lead(-1);
            cluster.expireSessions();
            while (client.state() != ConnectionState.LOST) {
                Thread.onSpinWait();
            }
            CompletableFuture<Long> first = counter.addAndGetAsync(1L);
            ahead.addAndGet(eight.toNanos() * 60);
            CompletableFuture<Long> second = counter.addAndGetAsync(1L);
            ahead.addAndGet(eight.toNanos() * 60);

            assertThatThrownBy(first::join)
                    .hasCauseInstanceOf(ClusterUnavailableException.class)
                    .hasMessageContaining("within 96")
                    .hasMessageContaining("Nothing was sent")
                    .hasMessageContaining(cluster.address(0) + ": the node does not lead, and knows no leader");
            assertThat(second).as("has waited for 8 of 10 minutes").isNotDone();
            ahead.addAndGet(eight.toNanos() * 60);
            assertThatThrownBy(second::join)
                    .hasCauseInstanceOf(ClusterUnavailableException.class)
                    .hasMessageContaining("within 96");
            cluster.lead(0);
            assertThat(counter.addAndGet(1L)).as("neither was sent").isEqualTo(1);
        }
    }

    @Test
    void outcomeLostWithTheConnection_isToldAgain_andTheCommandTakesEffectOnce() throws Exception {
        try (FakeCluster cluster = new FakeCluster(1);
                HoldfastClient client = cluster.client().connect()) {
            SharedValue<Long> counter = counter(client);
            for (int i = 1; i <= 5; i++) {
                cluster.mute();
                int before = cluster.received.size();
                CompletableFuture<Long> sum = counter.addAndGetAsync(1L);
                CompletableFuture<Long> read = counter.getAsync();
                cluster.await(() -> cluster.received.size() > before);
                cluster.unmute();
                cluster.breakStreams();
                assertThat(sum.get(10, TimeUnit.SECONDS)).isEqualTo(i);
                assertThat(read.get(10, TimeUnit.SECONDS)).isEqualTo(i);
            }
        }
    }

    @Test
    void breaksUnderLoad_loseAndDoubleNothing() throws Exception {
        int threads = 16;
        int each = 300;
        try (FakeCluster cluster = new FakeCluster(3);
                HoldfastClient client = cluster.client().connect()) {
            SharedValue<Long> counter = counter(client);
            List<CompletableFuture<Void>> all = new ArrayList<>();
            AtomicLong done = new AtomicLong();
            for (int t = 0; t < threads; t++) {
                CompletableFuture<Void> finished = new CompletableFuture<>();
                all.add(finished);
                new Thread(() -> {
                            for (int i = 0; i < each; i++) {
                                counter.addAndGet(1L);
                                long now = done.incrementAndGet();
                                if (now % 400 == 0) {
                                    cluster.lead((int) (now / 400 % 3));
                                    cluster.breakStreams();
                                }
                            }
                            finished.complete(null);
                        })
                        .start();
            }
            for (CompletableFuture<Void> one : all) {
                one.get(40, TimeUnit.SECONDS);
            }
            assertThat(counter.get()).isEqualTo((long) threads * each);
        }
    }

    /** The grace period is short, so the client must not ask other nodes first, which all name the same leader. */
    @Test
    void brokenStreamToALeaderThatStillLeads_isMadeAnewThere_atOnce() {
        try (FakeCluster cluster = new FakeCluster(3);
                HoldfastClient client = cluster.client().connect()) {
            SharedValue<Long> counter = counter(client);
            counter.addAndGet(1L);
            cluster.lead(1);
            cluster.breakStreams();
            for (int i = 2; i <= 4; i++) {
                assertThat(counter.addAndGet(1L)).isEqualTo(i);
                int hellos = cluster.hellos();
                cluster.breakStreams();
                counter.get();
                assertThat(cluster.hellos() - hellos).isLessThanOrEqualTo(3);
            }
        }
    }

    @Test
    void killedLeader_isLeftAtOnce() {
        try (FakeCluster cluster = new FakeCluster(3);
                HoldfastClient client = cluster.client().connect()) {
            SharedValue<Long> counter = counter(client);
            counter.addAndGet(1L);
            cluster.lead(1);
            long killed = System.nanoTime();
            cluster.kill(0);
            assertThat(counter.addAndGet(1L)).isEqualTo(2);
            assertThat(Duration.ofNanos(System.nanoTime() - killed)).isLessThan(Duration.ofSeconds(2));
        }
    }

    @Test
    void memberThatJoinedLater_isFound_whenAllOthersAreGone() {
        try (FakeCluster cluster = new FakeCluster(2)) {
            cluster.hide(1);
            try (HoldfastClient client =
                    cluster.client().addresses(cluster.address(0)).connect()) {
                long session = client.sessionId();
                cluster.hide(-1);
                cluster.sendNotices();
                counter(client); // its answer follows the notice
                cluster.lead(1);
                cluster.kill(0);
                assertThat(counter(client).addAndGet(1L)).isEqualTo(1);
                assertThat(client.sessionId()).isEqualTo(session);
            }
        }
    }

    @Test
    void frozenLeader_isLeftBehind() throws Exception {
        try (FakeCluster cluster = new FakeCluster(3);
                HoldfastClient client = cluster.client().connect()) {
            SharedValue<Long> counter = counter(client);
            counter.addAndGet(1L);
            cluster.lead(1);
            cluster.freeze(0);
            long frozen = System.nanoTime();
            assertThat(counter.addAndGet(1L)).isEqualTo(2);
            assertThat(Duration.ofNanos(System.nanoTime() - frozen)).isLessThan(Duration.ofSeconds(5));
            eventually(() -> client.state() == ConnectionState.CONNECTED); // after the answer to a keep-alive
        }
    }

    @Test
    void expiredSession_failsWhatIsUnderWay_andTheNextCallGetsANewOne() throws Exception {
        try (FakeCluster cluster = new FakeCluster(1)) {
            LinkedBlockingQueue<ConnectionState> reported = new LinkedBlockingQueue<>();
            try (HoldfastClient client = cluster.client()
                    .addListener((now, before) -> reported.add(now))
                    .connect()) {
                SharedEvent event = client.event("never");
                CompletableFuture<Void> waiting = event.awaitAsync();
                cluster.await(() -> cluster.waiters("never") == 1);
                long first = client.sessionId();
                cluster.expireSessions();
                assertThatThrownBy(waiting::join)
                        .isInstanceOf(CompletionException.class)
                        .hasCauseInstanceOf(SessionLostException.class)
                        .hasMessageContaining("may or may not have taken effect");
                assertThat(event.isSet()).isFalse();
                assertThat(client.sessionId()).isNotEqualTo(first);
                assertThat(reported.poll(5, TimeUnit.SECONDS)).isEqualTo(ConnectionState.CONNECTED);
                assertThat(reported.poll(5, TimeUnit.SECONDS)).isEqualTo(ConnectionState.LOST);
                assertThat(reported.poll(5, TimeUnit.SECONDS)).isEqualTo(ConnectionState.CONNECTED);
            }
            assertThat(reported.poll(5, TimeUnit.SECONDS)).isEqualTo(ConnectionState.CLOSED);
        }
    }

    @Test
    void sessionThatEndsWithoutAConnection_isExplained() throws Exception {
        try (FakeCluster cluster = new FakeCluster(1);
                HoldfastClient client = cluster.client().connect()) {
            CompletableFuture<Void> waiting = client.event("never").awaitAsync();
            cluster.await(() -> cluster.waiters("never") == 1);
            cluster.locked(() -> {
                cluster.breakStreams();
                cluster.expireSessions();
            });
            assertThatThrownBy(waiting::join)
                    .hasCauseInstanceOf(SessionLostException.class)
                    .hasMessageContaining("UNKNOWN: it ended before the client returned");
        }
    }

    @Test
    void open_whoseSessionIsLost_goesOnInTheNext() throws Exception {
        try (FakeCluster cluster = new FakeCluster(1);
                HoldfastClient client = cluster.client().connect()) {
            long first = client.sessionId();
            cluster.mute();
            int before = cluster.received.size();
            CompletableFuture<SharedEvent> opened = CompletableFuture.supplyAsync(() -> client.event("late"));
            cluster.await(() -> cluster.received.size() > before);
            cluster.expireSessions();
            cluster.unmute();
            cluster.breakStreams();
            assertThat(opened.get(20, TimeUnit.SECONDS).isSet()).isFalse();
            assertThat(client.sessionId()).isNotEqualTo(first);
        }
    }

    /** Waits until the condition is true, because a busy machine can suspend a client for a moment. */
    private static void eventually(BooleanSupplier holds) throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
        while (!holds.getAsBoolean()) {
            assertThat(System.nanoTime() - deadline).isNegative();
            Thread.sleep(5);
        }
    }

    /** Waits for a state. On a busy machine, the client can report a suspension before. */
    private static void awaitReport(
            ConnectionState state, HoldfastClient client, LinkedBlockingQueue<ConnectionState> reported)
            throws InterruptedException {
        ConnectionState last;
        do {
            last = reported.poll(30, TimeUnit.SECONDS);
            assertThat(last).as("reported, while waiting for " + state).isNotNull();
        } while (last != state || client.state() != state);
    }

    @Test
    void unansweredKeepAlives_suspend_andAnAnswerConnectsAgain() throws Exception {
        try (FakeCluster cluster = new FakeCluster(1)) {
            cluster.graceMillis = 200;
            LinkedBlockingQueue<ConnectionState> reported = new LinkedBlockingQueue<>();
            try (HoldfastClient client = cluster.client()
                    .addListener((now, before) -> reported.add(now))
                    .connect()) {
                awaitReport(ConnectionState.CONNECTED, client, reported);
                cluster.ignoreKeepAlives(true);
                awaitReport(ConnectionState.SUSPENDED, client, reported);
                cluster.ignoreKeepAlives(false);
                awaitReport(ConnectionState.CONNECTED, client, reported);
            }
        }
    }

    @Test
    void guardedCommands_waitWhileSuspended_andOthersDoNot() throws Exception {
        try (FakeCluster cluster = new FakeCluster(1)) {
            cluster.graceMillis = 200;
            try (HoldfastClient client = cluster.client().connect()) {
                var held = client.lock("lock").acquire();
                var dict = client.<String, Long>dict("dict");
                cluster.ignoreKeepAlives(true);
                LinkedBlockingQueue<ConnectionState> reported = new LinkedBlockingQueue<>();
                client.addListener((now, before) -> reported.add(now));
                while (client.state() != ConnectionState.SUSPENDED) {
                    reported.poll(10, TimeUnit.MILLISECONDS);
                }
                assertThat(held.isHeld()).isFalse();
                CompletableFuture<Long> guarded = dict.guardedBy(held).putAsync("guarded", 1L);
                dict.put("plain", 2L);
                assertThat(dict).containsOnlyKeys("plain");
                cluster.ignoreKeepAlives(false);
                assertThat(guarded.get(10, TimeUnit.SECONDS)).isNull();
                eventually(held::isHeld);
                assertThat(dict).containsOnlyKeys("plain", "guarded");
            }
        }
    }

    @Test
    void close_failsWhatIsUnderWay_andWhatComesLater() {
        try (FakeCluster cluster = new FakeCluster(1)) {
            HoldfastClient client = cluster.client().connect();
            SharedEvent event = client.event("never");
            CompletableFuture<Void> waiting = event.awaitAsync();
            client.close();
            client.close();
            assertThat(client.state()).isEqualTo(ConnectionState.CLOSED);
            assertThatThrownBy(waiting::join).hasCauseInstanceOf(ClientClosedException.class);
            assertThatThrownBy(event::set).isInstanceOf(ClientClosedException.class);
            assertThatThrownBy(event.awaitAsync(Duration.ofSeconds(1))::join)
                    .hasCauseInstanceOf(ClientClosedException.class);
        }
    }

    @Test
    void manyWaits_neverKeepAReleaseFromGettingThrough() throws Exception {
        try (FakeCluster cluster = new FakeCluster(1)) {
            cluster.maxInFlight = 8;
            try (HoldfastClient client = cluster.client().connect()) {
                var lock = client.lock("busy");
                var held = lock.acquire();
                List<CompletableFuture<Void>> turns = new ArrayList<>();
                for (int i = 0; i < 50; i++) {
                    turns.add(lock.acquireAsync().thenCompose(mine -> mine.releaseAsync()));
                }
                held.release();
                for (CompletableFuture<Void> turn : turns) {
                    turn.get(20, TimeUnit.SECONDS);
                }
                assertThat(lock.locked()).isFalse();
            }
        }
    }

    @Test
    @SuppressWarnings("FutureReturnValueIgnored") // only the last future matters
    void tooManyQueuedCalls_areRefusedByName() {
        try (FakeCluster cluster = new FakeCluster(1)) {
            cluster.maxInFlight = 1;
            try (HoldfastClient client = cluster.client().maxQueuedCalls(3).connect()) {
                SharedValue<Long> counter = counter(client);
                cluster.mute();
                for (int i = 0; i < 4; i++) {
                    counter.addAndGetAsync(1L);
                }
                CompletableFuture<Long> tooMany = counter.addAndGetAsync(1L);
                assertThatThrownBy(tooMany::join)
                        .hasCauseInstanceOf(ResourceExhaustedException.class)
                        .hasMessageContaining("maxQueuedCalls");
            }
        }
    }

    @Test
    void largeValues_areSplitOverFrames() throws Exception {
        try (FakeCluster cluster = new FakeCluster(1)) {
            cluster.maxFrameBytes = 4_000;
            try (HoldfastClient client = cluster.client().connect()) {
                var dict = client.dict("d", String.class, String.class);
                List<CompletableFuture<String>> puts = new ArrayList<>();
                for (int i = 0; i < 200; i++) {
                    puts.add(dict.putAsync("k" + i, "v".repeat(i * 10)));
                }
                for (CompletableFuture<String> put : puts) {
                    put.get(10, TimeUnit.SECONDS);
                }
                assertThat(dict).hasSize(200);
            }
        }
    }

    @Test
    void tooLargeValue_isRefusedBeforeItIsSent() {
        try (FakeCluster cluster = new FakeCluster(1)) {
            cluster.maxValueBytes = 100;
            try (HoldfastClient client = cluster.client().connect()) {
                var dict = client.<String, String>dict("d");
                int sent = cluster.received.size();
                assertThatThrownBy(() -> dict.put("k", "x".repeat(200)))
                        .isInstanceOf(IllegalArgumentException.class)
                        .hasMessageContaining("limits.value-bytes");
                assertThat(cluster.received).hasSize(sent);
            }
        }
    }
}
