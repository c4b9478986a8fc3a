// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.FakeCluster;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.LockOptions;
import io.holdfast.client.lock.SharedCondition;
import io.holdfast.client.lock.SharedMutex;
import io.holdfast.client.lock.SharedRLock;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Sends commands behind an {@code acquireAsync}, and decides in which order the client reads the replies. */
@Timeout(60)
@SuppressWarnings("WaitNotInLoop") // each test ends one wait
class UnansweredAcquiresTest {
    private final FakeCluster cluster = new FakeCluster(1);
    private final BlockingQueue<Runnable> replies = new LinkedBlockingQueue<>();
    private final HoldfastClient client =
            cluster.client().callbackExecutor(replies::add).connect();
    private SharedMutex lock = client.lock("lock");
    private SharedCondition condition = lock.condition("condition");

    /** Runs the callbacks of the connection, so that the next one in the queue is a reply. */
    @BeforeEach
    void drain() throws InterruptedException {
        read(client.semaphore("drain", 1).releaseAsync(1));
    }

    @AfterEach
    void close() {
        client.close();
        cluster.close();
    }

    private void use(SharedMutex other) {
        lock = other;
        condition = other.condition("condition of " + other.name());
    }

    private <T> T read(CompletableFuture<T> future) throws InterruptedException {
        while (!future.isDone()) {
            replies.take().run();
        }
        return future.join();
    }

    private void assertHoldsUntilClosed(LockHandle held) {
        assertThat(held.isHeld()).isTrue();
        assertThat(held.token()).isEqualTo(lock.inspect().token());
        held.close();
        assertThat(held.isHeld()).isFalse();
        assertThat(lock.isLocked()).isFalse();
    }

    @Test
    void wait_suspendsTheGrant_andGivesItTheNewToken() throws Exception {
        CompletableFuture<LockHandle> acquired = lock.acquireAsync();
        CompletableFuture<?> woken = condition.awaitAsync();
        LockHandle held = read(acquired);
        assertThat(lock.isLocked()).isFalse();
        assertThat(held.isHeld()).isFalse();
        LockHandle signaller = lock.acquire();
        condition.signal();
        signaller.release();
        read(woken);
        assertHoldsUntilClosed(held);
    }

    @Test
    void wait_thatEndsBeforeTheGrantIsRead_leavesOneHold() throws Exception {
        SharedRLock reentrant = client.rlock("rlock");
        use(reentrant);
        CompletableFuture<LockHandle> acquired = lock.acquireAsync();
        condition.await(Duration.ofMillis(1));
        LockHandle held = read(acquired);
        assertThat(reentrant.getHoldCount()).isOne();
        assertThat(held.ticket()).isPositive();
        assertHoldsUntilClosed(held);
    }

    @Test
    void wait_suspendsAFurtherHoldOfAReentrantLock() throws Exception {
        SharedRLock reentrant = client.rlock("rlock");
        use(reentrant);
        LockHandle outer = lock.acquire();
        CompletableFuture<LockHandle> acquired = lock.acquireAsync();
        CompletableFuture<?> woken = condition.awaitAsync(Duration.ofMillis(1));
        LockHandle inner = read(acquired);
        assertThat(inner.isHeld()).isFalse();
        read(woken);
        assertThat(reentrant.getHoldCount()).isEqualTo(2);
        inner.release();
        assertHoldsUntilClosed(outer);
    }

    @Test
    void wait_leavesTheNextGrantAlone_inAnyOrderOfReading() throws Exception {
        CompletableFuture<LockHandle> first = lock.acquireAsync();
        CompletableFuture<LockHandle> second = lock.acquireAsync();
        CompletableFuture<?> unused = condition.awaitAsync();
        Runnable firstReply = replies.take();
        LockHandle next = read(second);
        firstReply.run();
        assertThat(first).isDone();
        assertThat(first.join().isHeld()).isFalse();
        assertHoldsUntilClosed(next);
    }

    @Test
    void wait_thatReleasesAnUnknownGrantWithoutOwner_leavesTheNextGrantAlone() throws Exception {
        use(client.lock("unowned", LockOptions.DEFAULT.ownedByNobody()));
        LockHandle earlier = lock.acquire();
        LockRequests requests = ((RemoteMutex) lock).requests();
        requests.heldLocks().remove(requests.followingWait()); // as if another client had acquired the lock
        CompletableFuture<LockHandle> acquired = lock.acquireAsync();
        CompletableFuture<?> unused = condition.awaitAsync();
        LockHandle next = read(acquired);
        assertThat(next.token()).isGreaterThan(earlier.token());
        assertHoldsUntilClosed(next);
    }

    @Test
    void wait_thatIsRefused_leavesTheLaterGrantAlone() throws Exception {
        try (HoldfastClient other = cluster.client().connect()) {
            LockHandle others = other.lock("lock").acquire();
            CompletableFuture<LockHandle> acquired = lock.acquireAsync();
            assertThatThrownBy(condition::await).isInstanceOf(IllegalMonitorStateException.class);
            others.release();
            assertHoldsUntilClosed(read(acquired));
        }
    }

    @Test
    void wait_whoseRefusalIsReadAfterTheLaterGrant_leavesItHeld() throws Exception {
        try (HoldfastClient other = cluster.client().connect()) {
            LockHandle others = other.lock("lock").acquire();
            CompletableFuture<LockHandle> acquired = lock.acquireAsync();
            CompletableFuture<?> refused = condition.awaitAsync();
            Runnable refusal = replies.take();
            others.release();
            LockHandle held = read(acquired);
            refusal.run();
            assertThat(refused).isDone();
            assertThatThrownBy(refused::join).hasCauseExactlyInstanceOf(IllegalMonitorStateException.class);
            assertHoldsUntilClosed(held);
        }
    }

    @Test
    void wait_thatIsCancelled_givesUpTheGrant() throws Exception {
        CompletableFuture<LockHandle> acquired = lock.acquireAsync();
        CompletableFuture<?> woken = condition.awaitAsync();
        cluster.await(() -> cluster.waiters("condition") == 1);
        woken.cancel(true);
        LockHandle held = read(acquired);
        assertThat(held.isHeld()).isFalse();
        held.close();
        while (lock.isLocked()) {
            replies.take().run();
        }
    }

    @Test
    void unlock_releasesTheHandle() throws Exception {
        CompletableFuture<LockHandle> acquired = lock.acquireAsync();
        lock.unlock();
        LockHandle held = read(acquired);
        assertThat(lock.isLocked()).isFalse();
        assertThat(held.isHeld()).isFalse();
        held.close();
    }

    @Test
    void signal_leavesTheGrantAlone() throws Exception {
        CompletableFuture<LockHandle> acquired = lock.acquireAsync();
        condition.signalAll();
        assertHoldsUntilClosed(read(acquired));
    }
}
