// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.FakeCluster;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.errors.CallbackRejectedException;
import io.holdfast.client.errors.ResourceExhaustedException;
import io.holdfast.client.internal.command.WaitCommand;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.SharedCondition;
import io.holdfast.client.lock.SharedLock;
import io.holdfast.protocol.v1.ConditionWoken;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Ends a wait for a condition within the client, and compares the client's view of the lock with the cluster's. */
@Timeout(60)
@SuppressWarnings("WaitNotInLoop") // each test ends one wait
class ConditionAwaitTest {
    private final FakeCluster cluster = new FakeCluster(1);
    private volatile boolean rejects;
    private HoldfastClient client;
    private SharedLock lock;
    private SharedCondition condition;
    private LockHandle held;

    @BeforeEach
    void acquire() throws InterruptedException {
        client = cluster.client()
                .maxQueuedCalls(2)
                .callbackExecutor(task -> {
                    if (rejects) {
                        throw new RejectedExecutionException();
                    }
                    task.run();
                })
                .connect();
        lock = client.lock("lock");
        condition = lock.condition("condition");
        held = lock.acquire();
    }

    @AfterEach
    void close() {
        client.close();
        cluster.close();
    }

    private void disconnect() throws InterruptedException {
        int hellos = cluster.hellos();
        cluster.lead(-1);
        cluster.breakStreams();
        cluster.await(() -> cluster.hellos() > hellos);
    }

    private void assertHeld(boolean expected) throws InterruptedException {
        assertThat(lock.isLocked()).isEqualTo(expected);
        cluster.await(() -> held.isHeld() == expected); // a handle is not held while its session is suspended
    }

    private ConditionAwait begin(boolean isSent) throws InterruptedException {
        ConditionAwait waiting = new ConditionAwait(lock, ((RemoteMutex) lock).requests());
        WaitCommand<?> wait = waiting.begin(condition.id(), WaitCommand.UNBOUNDED, ConditionWoken::getHow);
        if (isSent) {
            var _ = waiting.executor().awaitAsync(wait);
            cluster.await(() -> cluster.waiters("condition") == 1);
        }
        return waiting;
    }

    @Test
    void error_afterTheWaitWasSent_leavesNothingHeld() throws Exception {
        begin(true).broken(new OutOfMemoryError());
        assertThat(held.isHeld()).isFalse();
        assertHeld(false);
    }

    @Test
    void error_beforeTheWaitWasSent_releasesTheLock() throws Exception {
        begin(false).broken(new OutOfMemoryError());
        assertHeld(false);
    }

    @Test
    void stackOverflow_keepsTheLock() throws Exception {
        begin(false).broken(new StackOverflowError());
        assertHeld(true);
    }

    @Test
    void rejectedCallback_releasesTheLock() throws Exception {
        rejects = true;
        assertThatThrownBy(condition.awaitAsync(Duration.ofMillis(1))::join)
                .hasCauseInstanceOf(CallbackRejectedException.class);
        assertHeld(false);
    }

    @Test
    void cancellation_beforeTheWaitWasSent_releasesTheLock() throws Exception {
        disconnect();
        condition.awaitAsync().cancel(true);
        cluster.lead(0);
        assertHeld(false);
        held.close();
    }

    @Test
    void cancellation_whileAnotherCallerHasTheLock_releasesTheHandle() throws Exception {
        CompletableFuture<?> woken = condition.awaitAsync();
        LockHandle next = lock.acquire();
        woken.cancel(true);
        held.close();
        cluster.await(() -> cluster.waiters("lock") == 1);
        next.release();
        cluster.await(() -> !cluster.isLocked("lock"));
        assertHeld(false);
    }

    @Test
    @SuppressWarnings("DistinctVarargsChecker") // two calls
    void refusal_byTheFullQueueOfTheClient_keepsTheLock() throws Exception {
        disconnect();
        CompletableFuture<?> queued = CompletableFuture.allOf(condition.signalAllAsync(), condition.signalAllAsync());
        assertThatThrownBy(condition.awaitAsync()::join).hasCauseInstanceOf(ResourceExhaustedException.class);
        cluster.lead(0);
        queued.join();
        assertHeld(true);
    }
}
