// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.FakeCluster;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.LockOptions;
import io.holdfast.client.lock.SharedCondition;
import io.holdfast.client.lock.SharedLock;
import io.holdfast.client.lock.SharedMutex;
import io.holdfast.client.lock.SharedRLock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Sends commands behind an unanswered acquire or wait, and decides in which order the client reads the replies. */
@Timeout(60)
@SuppressWarnings("WaitNotInLoop") // each test ends one wait
class UnansweredAcquiresTest {
    private final FakeCluster cluster = new FakeCluster(1);
    private final BlockingQueue<Runnable> replies = new LinkedBlockingQueue<>();
    private final HoldfastClient client =
            cluster.client().callbackExecutor(replies::add).connect();
    private final HoldfastClient other = cluster.client().connect();
    private SharedMutex lock = client.lock("lock");
    private SharedCondition condition = lock.condition("condition");

    /** Runs all callbacks up to now, so that the next one in the queue is a new reply. */
    @BeforeEach
    void readAll() throws InterruptedException {
        read(client.semaphore("drain", 1).releaseAsync(1));
    }

    @AfterEach
    void close() {
        client.close();
        other.close();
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

    private void useLockWithoutOwner() {
        use(client.lock("unowned", LockOptions.DEFAULT.ownedByNobody()));
    }

    private List<SharedMutex> allKinds() {
        return List.of(lock, client.rlock("rlock"), client.lock("unowned", LockOptions.DEFAULT.ownedByNobody()));
    }

    /** Makes a call whose outcome the client receives only after its next request. */
    private <T> CompletableFuture<T> unanswered(Supplier<CompletableFuture<T>> call) throws InterruptedException {
        int before = cluster.received.size();
        cluster.delayResults(client, true);
        CompletableFuture<T> result = call.get();
        cluster.await(() -> cluster.received.size() > before);
        cluster.delayResults(client, false);
        return result;
    }

    /** Returns the lock as another client sees it. */
    private SharedMutex others() {
        return lock instanceof SharedLock plain ? other.lock(lock.name(), plain.options()) : other.rlock(lock.name());
    }

    private void signalFromAnotherClient() throws InterruptedException {
        LockHandle signaller = others().acquire();
        others().condition(condition.name()).signal();
        signaller.release();
    }

    /** Checks that a wait has released the grant of the handle, and that the handle gets the lock back. */
    private void assertFollows(CompletableFuture<?> woken, LockHandle held) throws InterruptedException {
        assertThat(lock.isLocked()).isFalse();
        readAll();
        assertThat(held.isHeld()).isFalse();
        signalFromAnotherClient();
        read(woken);
        assertHoldsUntilClosed(held);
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
        CompletableFuture<LockHandle> acquired = unanswered(lock::acquireAsync);
        CompletableFuture<?> woken = condition.awaitAsync();
        LockHandle held = read(acquired);
        assertThat(held.isHeld()).isFalse();
        assertFollows(woken, held);
    }

    @Test
    void wait_thatEndsBeforeTheGrantIsRead_leavesOneHold() throws Exception {
        SharedRLock reentrant = client.rlock("rlock");
        use(reentrant);
        CompletableFuture<LockHandle> acquired = unanswered(lock::acquireAsync);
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
        CompletableFuture<LockHandle> acquired = unanswered(lock::acquireAsync);
        CompletableFuture<?> woken = condition.awaitAsync();
        LockHandle inner = read(acquired);
        assertThat(inner.isHeld()).isFalse();
        signalFromAnotherClient();
        read(woken);
        assertThat(reentrant.getHoldCount()).isEqualTo(2);
        inner.release();
        assertHoldsUntilClosed(outer);
    }

    @Test
    void wait_leavesTheNextGrantAlone_inAnyOrderOfReading() throws Exception {
        CompletableFuture<LockHandle> first = lock.acquireAsync();
        CompletableFuture<LockHandle> second = lock.acquireAsync();
        var _ = condition.awaitAsync();
        Runnable firstReply = replies.take();
        LockHandle next = read(second);
        firstReply.run();
        assertThat(first).isDone();
        assertThat(first.join().isHeld()).isFalse();
        assertHoldsUntilClosed(next);
    }

    @Test
    void wait_thatReleasesAnUnknownGrantWithoutOwner_leavesTheNextGrantAlone() throws Exception {
        useLockWithoutOwner();
        LockHandle earlier = others().acquire();
        CompletableFuture<LockHandle> acquired = lock.acquireAsync();
        var _ = condition.awaitAsync();
        LockHandle next = read(acquired);
        assertThat(next.token()).isGreaterThan(earlier.token());
        assertThat(lock.isLocked()).isTrue();
        readAll();
        assertHoldsUntilClosed(next);
    }

    @Test
    void wait_thatIsRefused_leavesTheLaterGrantAlone() throws Exception {
        LockHandle others = others().acquire();
        CompletableFuture<LockHandle> acquired = lock.acquireAsync();
        assertThatThrownBy(condition::await).isInstanceOf(IllegalMonitorStateException.class);
        others.release();
        assertHoldsUntilClosed(read(acquired));
    }

    @Test
    void wait_whoseRefusalIsReadAfterTheLaterGrant_leavesItHeld() throws Exception {
        LockHandle others = others().acquire();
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

    @Test
    void wait_thatIsCancelled_givesUpTheGrant() throws Exception {
        CompletableFuture<LockHandle> acquired = unanswered(lock::acquireAsync);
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
    void wait_behindAnUnansweredWait_takesItsGrant() throws Exception {
        for (SharedMutex each : allKinds()) {
            use(each);
            LockHandle held = lock.acquire();
            CompletableFuture<?> first = waitWhoseEndIsDelayed();
            CompletableFuture<?> second = condition.awaitAsync();
            read(first);
            assertFollows(second, held);
        }
    }

    @Test
    void unlock_behindAnUnansweredWait_releasesItsGrant() throws Exception {
        for (SharedMutex each : allKinds()) {
            use(each);
            LockHandle held = lock.acquire();
            assertUnlockReleases(waitWhoseEndIsDelayed().thenApply(woken -> held));
        }
    }

    private CompletableFuture<?> waitWhoseEndIsDelayed() throws InterruptedException {
        CompletableFuture<?> woken = condition.awaitAsync();
        cluster.await(() -> cluster.waiters(condition.name()) == 1);
        cluster.delayResults(client, true);
        signalFromAnotherClient();
        cluster.delayResults(client, false);
        return woken;
    }

    @Test
    void wait_behindAnAcquireThatFails_takesTheGrantOfTheNext() throws Exception {
        for (SharedMutex each : allKinds()) {
            use(each);
            CompletableFuture<LockHandle> acquired = grantBehindATimeout();
            assertFollows(condition.awaitAsync(), read(acquired));
        }
    }

    @Test
    void unlock_behindAnAcquireThatFails_releasesTheHandleOfTheNext() throws Exception {
        for (SharedMutex each : allKinds()) {
            use(each);
            assertUnlockReleases(grantBehindATimeout());
        }
    }

    /** Returns an acquire that had to wait. The client has received neither its grant nor the timeout before it. */
    private CompletableFuture<LockHandle> grantBehindATimeout() throws InterruptedException {
        LockHandle others = others().acquire();
        cluster.delayResults(client, true);
        var _ = lock.tryAcquireAsync(Duration.ZERO);
        CompletableFuture<LockHandle> acquired = lock.acquireAsync();
        cluster.await(() -> cluster.waiters(lock.name()) == 1);
        others.release();
        cluster.delayResults(client, false);
        return acquired;
    }

    @Test
    void wait_withoutOwner_takesTheNewGrant_ifTheKnownOneIsOver() throws Exception {
        useLockWithoutOwner();
        LockHandle stale = lock.acquire();
        others().unlock();
        CompletableFuture<LockHandle> acquired = unanswered(lock::acquireAsync);
        assertFollows(condition.awaitAsync(), read(acquired));
        assertThat(stale.isHeld()).isFalse();
    }

    @Test
    void wait_withoutOwner_leavesTheGrantOfAnAcquireAlone_thatItOvertakes() throws Exception {
        useLockWithoutOwner();
        LockHandle waiting = lock.acquire();
        LockRequests requests = ((RemoteMutex) lock).requests();
        var overtaken = requests.acquire(lock, 0); // another thread is about to send it
        CompletableFuture<?> woken = condition.awaitAsync();
        assertHoldsUntilClosed(LockRequests.granted(requests.executor().await(overtaken)));
        assertFollows(woken, waiting);
    }

    @Test
    void wait_withoutOwner_takesTheNewGrant_behindAnUnansweredRelease() throws Exception {
        useLockWithoutOwner();
        LockHandle earlier = lock.acquire();
        CompletableFuture<LockHandle> acquired = unanswered(lock::acquireAsync);
        CompletableFuture<?> _ = unanswered(earlier::releaseAsync);
        assertFollows(condition.awaitAsync(), read(acquired));
    }

    @Test
    void wait_thatIsCancelledBeforeItIsSent_givesUpTheGrant() throws Exception {
        other.close();
        CompletableFuture<LockHandle> acquired = acquireWhoseOutcomeIsLost();
        int hellos = cluster.hellos();
        cluster.lead(-1);
        cluster.breakStreams();
        cluster.await(() -> cluster.hellos() > hellos);
        condition.awaitAsync().cancel(true);
        cluster.lead(0);
        cluster.await(() -> !cluster.isLocked("lock"));
        assertThat(read(acquired).isHeld()).isFalse();
    }

    @Test
    void wait_behindARefusedWait_takesTheGrant() throws Exception {
        LockHandle others = others().acquire();
        CompletableFuture<LockHandle> acquired = unanswered(lock::acquireAsync);
        CompletableFuture<?> refused = unanswered(condition::awaitAsync);
        cluster.delayResults(client, true);
        others.release();
        CompletableFuture<?> woken = condition.awaitAsync();
        cluster.await(() -> cluster.waiters(condition.name()) == 1);
        cluster.breakStreams(); // the client now receives the grant before the refusal
        assertFollows(woken, read(acquired));
        assertThat(refused).isCompletedExceptionally();
    }

    @Test
    void wait_takesTheOlderGrant_ifAReconnectReversesTheOutcomes() throws Exception {
        LockHandle first = lock.acquire();
        CompletableFuture<?> firstWoken = condition.awaitAsync();
        cluster.delayResults(client, true);
        CompletableFuture<LockHandle> second = lock.acquireAsync();
        var _ = condition.signalAsync(1);
        CompletableFuture<?> secondWoken = condition.awaitAsync();
        cluster.await(() -> cluster.received.stream()
                        .filter(sent -> sent.getCondition().hasWait())
                        .count()
                == 2);
        cluster.breakStreams();
        read(firstWoken);
        assertThat(read(second).isHeld()).isFalse();
        assertHoldsUntilClosed(first);
        assertFollows(secondWoken, second.join());
    }

    @Test
    void grant_thatArrivesAfterTheEndOfTheWait_hasTheNewToken() throws Exception {
        CompletableFuture<LockHandle> acquired = acquireWhoseOutcomeIsLost();
        condition.await(Duration.ZERO);
        reconnect();
        assertHoldsUntilClosed(read(acquired));
    }

    @Test
    void grant_thatArrivesAfterTheUnlock_isReleased() throws Exception {
        CompletableFuture<LockHandle> acquired = acquireWhoseOutcomeIsLost();
        lock.unlock();
        reconnect();
        assertThat(read(acquired).isHeld()).isFalse();
    }

    private CompletableFuture<LockHandle> acquireWhoseOutcomeIsLost() throws InterruptedException {
        cluster.mute();
        CompletableFuture<LockHandle> acquired = lock.acquireAsync();
        cluster.await(() -> cluster.isLocked(lock.name()));
        cluster.unmute();
        return acquired;
    }

    private void reconnect() {
        cluster.breakStreams();
        lock.inspect(); // its answer follows the outcomes that the client requests again
    }

    @Test
    void unlock_releasesTheHandle() throws Exception {
        for (SharedMutex each : allKinds()) {
            use(each);
            assertUnlockReleases(unanswered(lock::acquireAsync));
            assertUnlockReleases(CompletableFuture.completedFuture(lock.acquire()));
        }
    }

    private void assertUnlockReleases(CompletableFuture<LockHandle> acquired) throws InterruptedException {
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
