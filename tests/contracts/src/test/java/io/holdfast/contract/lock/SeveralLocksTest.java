// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.errors.LeaseLostException;
import io.holdfast.client.errors.ObjectDeletedException;
import io.holdfast.client.lock.LockGroup;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.LockOptions;
import io.holdfast.client.lock.SharedKeyLock;
import io.holdfast.client.lock.SharedLock;
import io.holdfast.client.lock.SharedLockTable;
import io.holdfast.client.lock.SharedMutex;
import io.holdfast.client.lock.SharedRLock;
import io.holdfast.client.lock.SharedReadWriteLock;
import io.holdfast.contract.Await;
import io.holdfast.contract.OtherThread;
import io.holdfast.contract.SharedCluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests {@code lockAll} and {@code tryLockAll}. */
class SeveralLocksTest {
    @RegisterExtension
    static final SharedCluster shared = new SharedCluster();

    private static final Duration LONG = Duration.ofHours(1);

    private final HoldfastClient client = shared.client();
    private final HoldfastClient other = shared.other();

    // In the order of their creation, which is that of the waits.
    private final SharedLock plain = client.lock(shared.name());
    private final SharedRLock reentrant = client.rlock(shared.name());
    private final SharedLockTable table = client.locks(shared.name());
    private final SharedKeyLock key = table.get("a");
    private final SharedKeyLock last = table.get("b");

    private final SharedKeyLock lastOfOther = other.locks(table.name()).get("b");
    private final List<SharedMutex> all = List.of(last, key, reentrant, plain);

    private void assertOnlyTheLastIsLocked() {
        assertThat(all).filteredOn(SharedMutex::isLocked).containsExactly(last);
        assertThat(reentrant.getHoldCount()).isZero();
        assertThat(key.getHoldCount()).isZero();
    }

    @Test
    void tryLockAll_acquiresAllOrNone() throws Exception {
        LockHandle blocker = lastOfOther.acquire();
        assertThat(client.tryLockAll(all)).isNull();
        assertThat(client.tryLockAllAsync(all).get()).isNull();
        assertOnlyTheLastIsLocked();
        blocker.release();

        try (LockGroup held = client.tryLockAll(all)) {
            assertThat(held.isHeld()).isTrue();
            assertThat(held.handles()).extracting(LockHandle::lock).containsExactly(plain, reentrant, key, last);
            assertThat(all)
                    .allMatch(
                            lock -> lock.inspect().token() == held.handle(lock).token());
            client.event(shared.name()).guardedBy(held.handle(key)).set();
            key.unlock();
            assertThat(held.isHeld()).isFalse();
        }
        assertThat(all).noneMatch(SharedMutex::isLocked);
    }

    @Test
    void cancelledTryLockAll_releasesTheLocks_whileTheExecutorIsBusy() throws Exception {
        try (HoldfastClient busy = shared.cluster().connect(builder -> builder.callbackExecutor(task -> {}))) {
            CompletableFuture<LockGroup> unwanted = busy.tryLockAllAsync(List.of(busy.lock(plain.name())));
            Await.until(plain::isLocked);

            assertThat(unwanted.cancel(false)).isTrue();

            Await.until(() -> !plain.isLocked());
        }
    }

    @Test
    void eachForm_usesTheOwnerAndTheLeaseOfEachView() throws Exception {
        SharedRLock ofTask = reentrant.ownedBy(-1);
        List<SharedMutex> views = List.of(ofTask, key.withLease(LONG), last, last);

        List<LockGroup> groups = List.of(
                client.tryLockAll(views),
                client.tryLockAllAsync(views).get(),
                client.lockAll(views),
                client.lockAllAsync(views).get());

        assertThat(List.of(ofTask, key, last)).allMatch(lock -> lock.getHoldCount() == 4);
        assertThat(reentrant.getHoldCount()).isZero();
        for (LockGroup group : groups) {
            assertThat(group.handle(key).leaseLeft().orElseThrow()).isBetween(LONG.dividedBy(2), LONG);
            assertThat(group.handle(last).leaseLeft()).isEmpty();
            group.releaseAsync().get();
        }
        assertThat(all).noneMatch(SharedMutex::isLocked);
    }

    @Test
    void lockAll_inOppositeOrders_doesNotDeadlock() throws Exception {
        List<SharedMutex> opposite =
                List.of(other.lock(plain.name()), other.locks(table.name()).get("a"), lastOfOther);
        LockHandle blocker = key.ownedBy(-1).acquire();
        CompletableFuture<LockGroup> first = other.lockAllAsync(opposite);
        Await.until(key::hasQueuedThreads);

        try (OtherThread<LockGroup> second = OtherThread.calls(() -> client.lockAll(all))) {
            Await.until(plain::hasQueuedThreads);
            assertThat(last.isLocked()).isFalse();
            blocker.release();
            first.get().release();
            second.result().release();
        }
        assertThat(all).noneMatch(SharedMutex::isLocked);
    }

    @Test
    void writeLock_isAcquiredBeforeItsReadLock() throws Exception {
        SharedReadWriteLock both = client.readWriteLock(shared.name());
        List<SharedMutex> modes = List.of(both.readLock(), both.writeLock());

        client.tryLockAll(modes).release();
        try (LockGroup held = client.lockAll(modes)) {
            assertThat(held.handles()).extracting(LockHandle::lock).containsExactly(both.writeLock(), both.readLock());
        }
    }

    @Test
    void interruptOrCancellation_releasesTheEarlierLocks() throws Exception {
        LockHandle blocker = lastOfOther.acquire();
        try (OtherThread<LockGroup> waiter = OtherThread.calls(() -> client.lockAll(all))) {
            Await.until(last::hasQueuedThreads);
            waiter.interrupt();
            assertThatThrownBy(waiter::result).hasCauseInstanceOf(InterruptedException.class);
        }
        assertOnlyTheLastIsLocked();

        CompletableFuture<LockGroup> waiting = client.lockAllAsync(all);
        Await.until(last::hasQueuedThreads);
        waiting.cancel(false);
        Await.until(() -> !key.isLocked() && !last.hasQueuedThreads());
        assertOnlyTheLastIsLocked();
        blocker.release();
    }

    @Test
    void failedWait_releasesTheEarlierLocks() throws Exception {
        other.rlock(reentrant.name()).acquire();
        CompletableFuture<LockGroup> waiting = client.lockAllAsync(all);
        Await.until(reentrant::hasQueuedThreads);

        other.delete(reentrant.name());

        assertThatThrownBy(waiting::get).hasCauseInstanceOf(ObjectDeletedException.class);
        assertThat(plain.isLocked()).isFalse();
    }

    @Test
    void leaseThatEndsDuringTheWait_failsTheCall() throws Exception {
        LockHandle blocker = lastOfOther.acquire();
        List<SharedMutex> views = List.of(plain, key.withLease(Duration.ofMillis(1)), last);

        try (OtherThread<LockGroup> waiter = OtherThread.calls(() -> client.lockAll(views))) {
            Await.until(() -> last.hasQueuedThreads() && !key.isLocked());
            blocker.release();
            assertThatThrownBy(waiter::result).hasCauseInstanceOf(LeaseLostException.class);
        }
        assertThat(all).noneMatch(SharedMutex::isLocked);
    }

    @Test
    void lostLock_doesNotKeepTheOthers() throws Exception {
        LockGroup held = client.lockAll(all);
        key.forceRelease();
        assertThatThrownBy(held::release).isInstanceOf(LeaseLostException.class);
        assertThat(all).noneMatch(SharedMutex::isLocked);

        held = client.tryLockAll(all);
        key.forceRelease();
        assertThatThrownBy(held.releaseAsync()::get).hasCauseInstanceOf(LeaseLostException.class);
        assertThat(all).noneMatch(SharedMutex::isLocked);
    }

    @Test
    void wrongUse_isRefused() {
        SharedLock unowned = client.lock(shared.name(), LockOptions.DEFAULT.ownedByNobody());
        List<SharedKeyLock> tooMany =
                IntStream.range(0, 129).mapToObj(i -> table.get("k" + i)).toList();

        assertThatThrownBy(() -> client.lockAll(List.of(plain, lastOfOther)))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> client.tryLockAll(List.of(plain, unowned)))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> client.tryLockAll(tooMany)).hasMessageContaining("transaction-steps");
        assertThatThrownBy(() -> client.tryLockAll(List.of()).handle(plain)).hasMessageContaining("is not in");
        assertThat(plain.isLocked()).isFalse();
    }
}
