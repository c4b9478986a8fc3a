// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.holdfast.client.event.SharedEvent;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.SharedLock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Each test begins with a client whose rest outlasts the test, and whose leader grants no further one. */
@Tag("slow")
@Timeout(60)
class RestTest {
    private static final Duration GRACE = Duration.ofMillis(600);

    private final FakeCluster cluster = new FakeCluster(2);
    private HoldfastClient client;

    @BeforeEach
    void rest() throws InterruptedException {
        cluster.graceMillis = GRACE.toMillis();
        cluster.ttlMillis = 300_000;
        cluster.announcesNotices = true;
        client = cluster.client().connect();
        cluster.await(() -> cluster.keepAlivesOnStreams() > 1);
        awaitRest();
    }

    private void awaitRest() {
        cluster.restMillis = 100_000;
        await().during(GRACE).until(() -> cluster.keepAliveStreams() == 0);
        cluster.restMillis = 0;
    }

    @AfterEach
    void close() {
        client.close();
        cluster.close();
    }

    @Test
    void restingClient_sendsNothing_isConnected_andAPolledStateShowsAFailure() {
        long sent = cluster.keepAlivesOnSessions();
        cluster.ignoreKeepAlives(true);
        await().during(GRACE).until(() -> cluster.keepAlivesOnSessions() == sent);
        assertThat(client.state()).isEqualTo(ConnectionState.CONNECTED);
        await().until(() -> client.state() == ConnectionState.SUSPENDED);
    }

    @Test
    void lock_isHeldForAtMostTheGracePeriodWithoutAnAnswer() throws InterruptedException {
        cluster.ignoreKeepAlives(true);
        LockHandle held = client.lock("lock").acquire();
        await().pollDelay(GRACE).until(() -> true);
        assertThat(held.isHeld()).isFalse();
        cluster.ignoreKeepAlives(false);
        await().until(() -> held.isHeld() && cluster.keepAliveStreams() == 1);
    }

    @Test
    void listener_endsTheRest_andPreventsTheNext() throws InterruptedException {
        List<ConnectionState> reported = new CopyOnWriteArrayList<>();
        client.addListener((now, before) -> reported.add(now));
        cluster.restMillis = 100_000;
        cluster.await(() -> cluster.keepAliveStreams() == 1);
        cluster.ignoreKeepAlives(true);
        await().until(() -> reported.contains(ConnectionState.SUSPENDED));
    }

    @Test
    void killedLeader_isReplacedOnlyForACall() {
        long session = client.sessionId();
        killLeaderDuringRest();
        assertThat(client.event("event").isSet()).isFalse();
        assertThat(client.sessionId()).isEqualTo(session);
    }

    @Test
    void killedLeader_isReplacedForAnAsynchronousCall() throws Exception {
        SharedEvent event = client.event("event");
        assertThat(event.isSet()).isFalse();
        cluster.await(() -> cluster.keepAliveStreams() == 1);
        awaitRest();
        killLeaderDuringRest();
        assertThat(event.isSetAsync().get(20, TimeUnit.SECONDS)).isFalse();
    }

    private void killLeaderDuringRest() {
        int hellos = cluster.hellos();
        cluster.lead(1);
        cluster.kill(0);
        await().during(GRACE).until(() -> cluster.hellos() == hellos);
    }

    @Test
    void killedLeader_isReplacedForAListener() throws InterruptedException {
        killLeaderDuringRest();
        client.addListener((now, before) -> {});
        cluster.await(() -> cluster.keepAliveStreams() == 1);
    }

    @Test
    void close_afterAKilledLeader_endsTheSession() {
        killLeaderDuringRest();
        client.close();
        assertThat(cluster.openSessions()).isZero();
    }

    @Test
    void lock_afterAKilledLeader_isHeldForAtMostTheGracePeriodWithoutAnAnswer() throws InterruptedException {
        killLeaderDuringRest();
        lock_isHeldForAtMostTheGracePeriodWithoutAnAnswer();
    }

    @Test
    void killedLeader_isReplacedAtTheEndOfTheRest() throws InterruptedException {
        long session = client.sessionId();
        beginShortRest();
        int hellos = cluster.hellos();
        cluster.lead(1);
        cluster.kill(0);
        cluster.await(() -> cluster.hellos() > hellos && cluster.keepAliveStreams() == 1);
        assertThat(client.sessionId()).isEqualTo(session);
    }

    @Test
    void wait_afterAKilledLeader_needsNoOtherCall() throws InterruptedException {
        SharedLock lock = client.lock("lock");
        lock.acquire().release();
        cluster.await(() -> cluster.keepAliveStreams() == 1);
        awaitRest();
        killLeaderDuringRest();
        assertThat(lock.acquire().isHeld()).isTrue();
    }

    @Test
    void frozenNode_keepsAnAttemptAfterTheGracePeriod_untilAUse() throws InterruptedException {
        beginShortRest();
        cluster.freeze(1);
        cluster.kill(0);
        await().until(() -> cluster.unansweredHellos.get() > 0);
        await().during(Duration.ofSeconds(2)).until(() -> cluster.unansweredHellos.get() <= 2);

        client.state();

        await().until(() -> cluster.unansweredHellos.get() > 2);
    }

    @Test
    void frozenNode_isLeftSoonWithinTheGracePeriod() throws InterruptedException {
        cluster.graceMillis = 100_000;
        cluster.breakStreams();
        beginShortRest();
        cluster.freeze(1);
        cluster.kill(0);
        await().until(() -> cluster.unansweredHellos.get() > 1);
    }

    @Test
    void outage_endsTheSessionWithItsTtl() throws InterruptedException {
        cluster.ttlMillis = 2_000;
        cluster.breakStreams();
        beginShortRest();
        cluster.kill(1);
        cluster.kill(0);
        await().until(() -> client.sessionId() == 0);
    }

    @Test
    void election_getsAtMostTwoAttemptsASecondAfterTheGracePeriod() throws InterruptedException {
        beginShortRest();
        int hellos = cluster.hellos();
        cluster.lead(-1);
        cluster.breakStreams();
        cluster.await(() -> cluster.hellos() > hellos);
        await().pollDelay(GRACE).until(() -> true);
        long begun = System.nanoTime();
        int earlier = cluster.hellos();
        cluster.await(() -> cluster.hellos() > earlier + 3);
        assertThat(Duration.ofNanos(System.nanoTime() - begun)).isGreaterThan(Duration.ofSeconds(1));
    }

    private void beginShortRest() throws InterruptedException {
        client.state();
        cluster.await(() -> cluster.keepAliveStreams() == 1);
        cluster.restMillis = 1_000;
        cluster.await(() -> cluster.keepAliveStreams() == 0);
        cluster.restMillis = 0;
    }

    @Test
    void call_leavesALeaderThatFrozeDuringTheRest() {
        cluster.lead(1);
        cluster.freeze(0);
        assertThat(client.event("event").isSet()).isFalse();
    }

    @Test
    void call_withTooLittleStackToSend_endsTheRest() throws Exception {
        SharedEvent event = client.event("event");
        assertThat(event.isSet()).isFalse(); // loads the classes of the call
        cluster.await(() -> cluster.keepAliveStreams() == 1);
        awaitRest();

        FutureTask<Boolean> call = new FutureTask<>(() -> isSetWithLeastStack(event, 0));
        new Thread(null, call, "deep", 256 << 10).start();

        assertThat(call.get(20, TimeUnit.SECONDS)).isFalse();
    }

    private static boolean isSetWithLeastStack(SharedEvent event, int depth) {
        try {
            return depth >= 0 && isSetWithLeastStack(event, depth + 1);
        } catch (StackOverflowError e) {
            return event.isSet();
        }
    }
}
