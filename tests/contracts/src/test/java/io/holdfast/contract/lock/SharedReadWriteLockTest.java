// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.errors.DeadlockException;
import io.holdfast.client.errors.LeaseLostException;
import io.holdfast.client.errors.StaleTokenException;
import io.holdfast.client.event.SharedEvent;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.ReadWriteLockInfo;
import io.holdfast.client.lock.SharedCondition;
import io.holdfast.client.lock.SharedReadWriteLock;
import io.holdfast.contract.Await;
import io.holdfast.contract.KindSample;
import io.holdfast.contract.SharedCluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReadWriteLock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the contract of the JDK with our lock, and its additions. */
@SuppressWarnings("LockNotBeforeTry") // the tests release their locks step by step
class SharedReadWriteLockTest extends ReadWriteContract {
    @RegisterExtension
    static final SharedCluster shared = new SharedCluster();

    static final KindSample<SharedReadWriteLock> SAMPLE =
            KindSample.of(HoldfastClient::readWriteLock, SharedReadWriteLock::inspect);

    @Override
    SharedReadWriteLock newLock() {
        return shared.client().readWriteLock(shared.name());
    }

    @Override
    int queueLength(ReadWriteLock lock) {
        return ((SharedReadWriteLock) lock).readLock().getQueueLength();
    }

    @Test
    void readerThatWouldWaitForItself_isRefused_andKeepsItsLocks() {
        SharedReadWriteLock lock = newLock();
        SharedCondition condition = lock.writeLock().newCondition();
        lock.writeLock().lock();
        lock.readLock().lock();
        assertThatThrownBy(condition::await).isInstanceOf(DeadlockException.class);
        lock.writeLock().unlock();

        assertThatThrownBy(lock.writeLock()::lock)
                .isInstanceOf(DeadlockException.class)
                .hasMessageContaining("Release the read lock");
        assertThat(List.of(lock.readLock().getHoldCount(), lock.writeLock().getHoldCount()))
                .containsExactly(1, 0);
    }

    @Test
    void tryLock_doesNotOvertakeAWaitingWriter() throws Exception {
        SharedReadWriteLock lock = newLock();
        LockHandle read = lock.readLock().acquire();
        CompletableFuture<LockHandle> write = lock.writeLock().ownedBy(-1).acquireAsync();

        assertThat(lock.readLock().ownedBy(-2).tryLock()).isFalse();
        read.release();
        assertThat(write.get().token()).isGreaterThan(read.token());
    }

    @Test
    void readers_haveTheirOwnTokensAndLeases_whichAForcedReleaseEnds() throws Exception {
        SharedReadWriteLock lock = newLock();
        SharedReadWriteLock others = shared.other().readWriteLock(lock.name());
        SharedEvent event = shared.client().newEvent();
        LockHandle kept = lock.readLock().acquire();
        LockHandle leased = others.readLock().withLease(Duration.ofHours(1)).acquire();
        assertThat(lock.inspect().readers())
                .extracting(ReadWriteLockInfo.Reader::token)
                .containsExactly(kept.token(), leased.token());

        leased.extendLease(Duration.ofMillis(1));
        Await.until(() -> lock.inspect().readerCount() == 1);
        assertThat(leased.isHeld()).isFalse();
        assertThatThrownBy(event.guardedBy(leased.guard())::set).isInstanceOf(StaleTokenException.class);
        event.guardedBy(kept).set();

        assertThat(others.forceRelease()).isTrue();
        assertThatThrownBy(event.guardedBy(kept)::set).isInstanceOf(StaleTokenException.class);
        assertThatThrownBy(kept::release).isInstanceOf(LeaseLostException.class);
    }

    @Test
    void lockAndConditionInAContainer_areTheSame() {
        SharedReadWriteLock lock = newLock();
        String name = shared.name();
        shared.client().dict(name).put("lock", lock);
        shared.client().dict(name).put("condition", lock.writeLock().newCondition());

        assertThat(shared.other().dict(name).get("lock"))
                .isInstanceOf(SharedReadWriteLock.class)
                .isEqualTo(lock);
        assertThat(((SharedCondition) shared.other().dict(name).get("condition")).lock())
                .isEqualTo(lock.writeLock())
                .isNotEqualTo(lock.readLock());
    }

    @Test
    void example_runs() throws Exception {
        HoldfastClient client = shared.client();
        // example: read_write_lock
        SharedReadWriteLock catalog = client.readWriteLock("example/catalog");
        SharedDict<String, Long> prices = client.dict("example/prices", String.class, Long.class);

        LockHandle reading;
        try (LockHandle writing = catalog.writeLock().acquire()) {
            prices.guardedBy(writing).put("tea", 3L);
            reading = catalog.readLock().acquire(); // a downgrade: no other writer comes between
        }
        try (reading) {
            System.out.println(prices.get("tea")); // other readers may run too
        }
        // end
        assertThat(catalog.readLock().isLocked()).isFalse();
    }
}
