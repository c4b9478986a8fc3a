// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.errors.LeaseLostException;
import io.holdfast.client.errors.StaleTokenException;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.SharedCondition;
import io.holdfast.client.lock.SharedLock;
import io.holdfast.client.lock.SharedRLock;
import io.holdfast.contract.Await;
import io.holdfast.contract.SharedCluster;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the leases of single holds. */
@SuppressWarnings({"LockNotBeforeTry", "WaitNotInLoop"}) // what else can be done with a lock is what is tested
class LeasedHoldTest {
    @RegisterExtension
    static final SharedCluster shared = new SharedCluster();

    private static final Duration SHORT = Duration.ofMillis(30);
    private static final Duration LONG = Duration.ofHours(1);

    private final SharedRLock lock = shared.client().rlock(shared.name());
    private final SharedRLock ofOther = shared.other().rlock(lock.name());

    @Test
    void holdThatWaited_isNotHeld_whenTheNextOwnerHasTheLock() throws Exception {
        LockHandle first = ofOther.acquire();
        CompletableFuture<LockHandle> leased = lock.withLease(SHORT).acquireAsync();
        Await.until(lock::hasQueuedThreads);
        first.release();
        LockHandle held = leased.get();

        try (LockHandle next = ofOther.acquire()) {
            assertThat(held.isHeld()).isFalse();
            assertThat(lock.isHeldByCurrentThread()).isFalse();
            assertThat(held.leaseLeft()).contains(Duration.ZERO);
            assertThat(next.leaseLeft()).isEmpty();
            var guarded = shared.client().event(shared.name()).guardedBy(held);
            assertThatThrownBy(guarded::set).isInstanceOf(StaleTokenException.class);
            assertThatThrownBy(() -> held.extendLease(LONG)).isInstanceOf(LeaseLostException.class);
            assertThatThrownBy(held.extendLeaseAsync(LONG)::get).hasCauseInstanceOf(LeaseLostException.class);
            assertThatThrownBy(lock::unlock)
                    .isInstanceOf(LeaseLostException.class)
                    .hasMessageContaining("lease has ended");
        }
    }

    @Test
    void extension_appliesToAllHolds_andAConditionKeepsTheRest() throws Exception {
        SharedCondition condition = lock.newCondition();
        try (LockHandle outer = lock.withLease(LONG).acquire();
                LockHandle inner = lock.withLease(SHORT).acquire()) {
            assertThat(inner.leaseLeft().orElseThrow()).isGreaterThan(LONG.dividedBy(2));
            lock.extendLease(LONG.multipliedBy(3));
            condition.await(Duration.ZERO);
            assertThat(outer.leaseLeft().orElseThrow()).isBetween(LONG.multipliedBy(2), LONG.multipliedBy(3));
            assertThat(outer.isHeld()).isTrue();
        }
    }

    @Test
    void lateUnlock_doesNotReleaseTheGrantOfAnotherThread() throws Exception {
        SharedLock plain = shared.client().lock(shared.name());
        plain.withLease(SHORT).lock();
        LockHandle next = CompletableFuture.completedFuture(plain)
                .thenComposeAsync(SharedLock::acquireAsync, task -> new Thread(task).start())
                .get();

        assertThatThrownBy(plain::unlock).isInstanceOf(LeaseLostException.class);

        next.release();
    }

    @Test
    void refusedExtension_endsTheHold() throws Exception {
        LockHandle held = lock.withLease(LONG).acquire();
        ofOther.forceRelease();

        assertThatThrownBy(() -> held.extendLease(LONG)).isInstanceOf(LeaseLostException.class);

        assertThat(held.isHeld()).isFalse();
        assertThat(lock.isHeldByCurrentThread()).isFalse();
        assertThatThrownBy(lock::unlock).isInstanceOf(LeaseLostException.class);
    }

    @Test
    void wrongUse_isRefused() {
        assertThatThrownBy(() -> lock.withLease(Duration.ZERO)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> lock.extendLease(LONG)).isInstanceOf(IllegalMonitorStateException.class);
    }
}
