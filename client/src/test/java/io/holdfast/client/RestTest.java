// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.holdfast.client.event.SharedEvent;
import io.holdfast.client.lock.LockHandle;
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
    void killedLeader_endsTheRest() throws InterruptedException {
        long session = client.sessionId();
        cluster.lead(1);
        cluster.kill(0);
        cluster.await(() -> cluster.keepAliveStreams() == 1);
        assertThat(client.sessionId()).isEqualTo(session);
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
