// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.election.Leadership;
import io.holdfast.client.election.LeadershipListener;
import io.holdfast.client.value.SharedValue;
import io.holdfast.client.value.Typecode;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that code of the application which blocks delays no other callback. */
@Timeout(60)
class BlockedCallbacksTest {
    private static final int BLOCKERS = Runtime.getRuntime().availableProcessors() + 8;

    private final FakeCluster cluster = new FakeCluster(1);
    private final ExecutorService oneThread = Executors.newSingleThreadExecutor();
    private final Semaphore blocked = new Semaphore(0);
    private final Semaphore mayReturn = new Semaphore(0);
    private HoldfastClient client;

    private record Listener(Runnable elected, Runnable lost) implements LeadershipListener<String> {
        @Override
        public void onElected(Leadership<String> term) {
            elected.run();
        }

        @Override
        public void onLost(Leadership<String> term) {
            lost.run();
        }
    }

    @BeforeEach
    void connect() {
        cluster.ttlMillis = 600_000;
        client = cluster.client().connect();
    }

    private void useOneThread() {
        client.close();
        client = cluster.client().callbackExecutor(oneThread).connect();
    }

    @AfterEach
    void close() {
        mayReturn.release(1_000_000);
        client.close();
        cluster.close();
        oneThread.shutdown();
    }

    private void block() {
        blocked.release();
        mayReturn.acquireUninterruptibly();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void workingLeaders_delayNoElection_andNoLoss(boolean hasExecutor) throws Exception {
        if (hasExecutor) {
            useOneThread();
        }
        for (int i = 0; i < BLOCKERS; i++) {
            client.election("shard" + i).nominate("me", new Listener(this::block, () -> {}));
        }
        blocked.acquire(BLOCKERS);
        CountDownLatch elected = new CountDownLatch(1);
        CountDownLatch lost = new CountDownLatch(1);
        client.election("e").nominate("me", new Listener(elected::countDown, lost::countDown));
        elected.await();
        CompletableFuture<?> ended = client.election("f").campaign("me").awaitEndAsync();

        client.election("e").depose();
        client.election("f").depose();

        lost.await();
        ended.get();
    }

    @Test
    void blockedFunctions_delayNoFuture() throws Exception {
        SharedValue<Long> value = client.value("value", Typecode.INT64, 0L);
        for (int i = 0; i < BLOCKERS; i++) {
            CompletableFuture<?> _ = value.updateAsync(old -> {
                block();
                return old;
            });
        }
        blocked.acquire(BLOCKERS);

        assertThat(value.addAndGetAsync(1L).get()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void blockedConnectionListener_hidesNoLossFromAnother(boolean hasExecutor) throws Exception {
        if (hasExecutor) {
            useOneThread();
        }
        CountDownLatch lost = new CountDownLatch(1);
        client.addListener((now, before) -> block());
        client.addListener((now, before) -> {
            if (now == ConnectionState.LOST) {
                lost.countDown();
            }
        });

        cluster.expireSessions();

        lost.await();
    }
}
