// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.election.Candidacy;
import io.holdfast.client.election.Leadership;
import io.holdfast.client.election.LeadershipListener;
import io.holdfast.client.election.SharedElection;
import io.holdfast.client.errors.ObjectDeletedException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests who may call itself the leader, and the order of the callbacks, while connections and sessions fail. */
@Timeout(60)
class ElectionRacesTest {
    private static final Duration PAUSE = Duration.ofMinutes(1);

    private final AtomicLong ahead = new AtomicLong();
    private final FakeCluster cluster = new FakeCluster(1);
    private final BlockingQueue<Call> calls = new LinkedBlockingQueue<>();
    private final CompletableFuture<RuntimeException> failure = new CompletableFuture<>();
    private HoldfastClient client;
    private SharedElection<String> election;

    /** Call of the listener, with whether the client and the cluster had a leader during it. */
    private record Call(String name, Leadership<String> term, boolean isLeader, boolean isHeld) {}

    private class Listener implements LeadershipListener<String> {
        @Override
        public void onElected(Leadership<String> term) {
            calls.add(new Call("elected", term, term.isLeader(), cluster.isLocked("e")));
        }

        @Override
        public void onLost(Leadership<String> term) {
            calls.add(new Call("lost", term, term.isLeader(), cluster.isLocked("e")));
        }

        @Override
        public void onFailure(RuntimeException cause) {
            failure.complete(cause);
        }
    }

    @BeforeEach
    void connect() {
        cluster.ttlMillis = 10 * PAUSE.toMillis();
        client = cluster.client().clock(() -> System.nanoTime() + ahead.get()).connect();
        election = client.election("e");
    }

    @AfterEach
    void close() {
        client.close();
        cluster.close();
    }

    private void suspend() {
        cluster.ignoreKeepAlives(true);
        ahead.addAndGet(PAUSE.toNanos());
    }

    private void resume() {
        cluster.ignoreKeepAlives(false);
        while (client.state() != ConnectionState.CONNECTED) {
            client.delete("missing"); // a round trip
        }
    }

    private Call next(String name) throws InterruptedException {
        Call call = calls.take();
        assertThat(call.name()).isEqualTo(name);
        assertThat(call.isLeader()).isEqualTo(name.equals("elected"));
        return call;
    }

    private long campaigns() {
        return List.copyOf(cluster.received).stream()
                .filter(command -> command.getElection().hasCampaign())
                .count();
    }

    @Test
    void isLeader_readsTheLease_andStaysFalseAfterASuspension() throws Exception {
        Leadership<String> term = election.campaign("a");
        assertThat(term.isLeader()).isTrue();

        suspend();
        assertThat(term.isLeader()).isFalse();
        resume();

        assertThat(term.isLeader()).isFalse();
        assertThat(cluster.isLocked("e"))
                .as("until the program has stopped its work")
                .isTrue();
        term.close();
        assertThat(cluster.isLocked("e")).isFalse();
    }

    @Test
    void suspensionBetweenTwoChecks_endsTheTerm() throws Exception {
        Leadership<String> term = election.campaign("a");

        suspend();
        resume();

        assertThat(term.isLeader()).isFalse();
    }

    @Test
    void outcomeThatArrivesWhileSuspended_beginsTheTermOnlyWhenConnected() throws Exception {
        suspend();
        CompletableFuture<Leadership<String>> won = election.campaignAsync("a");
        cluster.await(() -> List.copyOf(cluster.received).stream()
                .anyMatch(command -> command.getElection().hasAwaitEnd()));
        assertThat(won).isNotDone();

        resume();

        assertThat(won.get().isLeader()).isTrue();
    }

    @Test
    void outcomeThatArrivesWhileSuspended_isResignedAfterTheTimeout() throws Exception {
        suspend();

        assertThat(election.tryCampaign("a", Duration.ofMillis(1))).isNull();
        cluster.await(() -> !cluster.isLocked("e"));
        assertThat(election.tryCampaignAsync("a", Duration.ZERO).get()).isNull();
        cluster.await(() -> !cluster.isLocked("e"));
    }

    @Test
    void outcomeThatArrivesWhileSuspended_isResignedAfterAnInterrupt() throws Exception {
        suspend();
        FutureTask<Leadership<String>> campaign = new FutureTask<>(() -> election.campaign("a"));
        Thread thread = new Thread(campaign);
        thread.start();
        cluster.await(() -> List.copyOf(cluster.received).stream()
                .anyMatch(command -> command.getElection().hasAwaitEnd()));

        thread.interrupt();

        assertThatThrownBy(campaign::get).hasCauseInstanceOf(InterruptedException.class);
        cluster.await(() -> !cluster.isLocked("e"));
    }

    @Test
    void outcomeThatIsLostWithTheConnection_isRecalled_withoutASecondCampaign() throws Exception {
        cluster.mute();
        try (Candidacy candidacy = election.nominate("a", new Listener())) {
            cluster.await(() -> cluster.isLocked("e"));
            assertThat(candidacy.isLeader()).isFalse();
            cluster.unmute();
            cluster.breakStreams();

            next("elected");
            assertThat(campaigns()).isEqualTo(1);
        }
    }

    @Test
    void resignation_endsTheTerm_beforeTheClusterAnswers() throws Exception {
        Leadership<String> term = election.campaign("a");
        cluster.mute();
        CompletableFuture<?> resigned = term.resignAsync();
        cluster.await(() -> !cluster.isLocked("e"));

        assertThat(term.isLeader()).isFalse();
        assertThat(resigned).isNotDone();
    }

    @Test
    void callbacks_alternateWithNewTokens_whateverEndsTheTerm() throws Exception {
        try (Candidacy candidacy = election.nominate("a", new Listener())) {
            long first = next("elected").term().token();
            suspend();
            assertThat(next("lost").isHeld()).as("resigns only after onLost").isTrue();
            resume();
            long second = next("elected").term().token();
            election.depose();
            next("lost");
            long third = next("elected").term().token();
            cluster.expireSessions();
            next("lost");

            assertThat(List.of(first, second, third, next("elected").term().token()))
                    .isSorted()
                    .doesNotHaveDuplicates();
            assertThat(candidacy.isLeader()).isTrue();
        }
        assertThat(calls).as("close has called onLost").hasSize(1);
        assertThat(next("lost").isHeld()).isTrue();
        cluster.await(() -> !cluster.isLocked("e"));
    }

    @Test
    void onLost_waitsForAnOnElectedThatStillRuns() throws Exception {
        Semaphore mayReturn = new Semaphore(0);
        try (Candidacy candidacy = election.nominate("a", new Listener() {
            @Override
            public void onElected(Leadership<String> term) {
                super.onElected(term);
                mayReturn.acquireUninterruptibly();
            }
        })) {
            Leadership<String> term = next("elected").term();
            election.depose();
            term.awaitEnd();
            client.delete("missing"); // a round trip
            assertThat(candidacy.isLeader()).isFalse();
            assertThat(calls).isEmpty();

            mayReturn.release(Integer.MAX_VALUE);
            next("lost");
        }
    }

    @Test
    void candidacyThatClosesAsItWins_resignsWithoutACallback() throws Exception {
        cluster.mute();
        Candidacy candidacy = election.nominate("a", new Listener());
        cluster.await(() -> cluster.isLocked("e"));
        candidacy.close();
        cluster.unmute();
        cluster.breakStreams();

        cluster.await(() -> !cluster.isLocked("e"));
        assertThat(calls).isEmpty();
    }

    @Test
    void deletedElection_endsTheCandidacy() throws Exception {
        client.delete("e");
        try (Candidacy candidacy = election.nominate("a", new Listener())) {
            assertThat(failure.get()).isInstanceOf(ObjectDeletedException.class);
            assertThat(candidacy.isLeader()).isFalse();
        }
    }
}
