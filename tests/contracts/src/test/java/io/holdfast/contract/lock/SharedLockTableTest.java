// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.errors.DeadlockException;
import io.holdfast.client.errors.LeaseLostException;
import io.holdfast.client.errors.ObjectDeletedException;
import io.holdfast.client.errors.StaleTokenException;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.LockTableInfo;
import io.holdfast.client.lock.SharedKeyLock;
import io.holdfast.client.lock.SharedLockTable;
import io.holdfast.contract.Await;
import io.holdfast.contract.KindSample;
import io.holdfast.contract.SharedCluster;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests SharedLockTable. Each key keeps the contract of a lock. */
@SuppressWarnings("LockNotBeforeTry") // what else can be done with a lock is what is tested
class SharedLockTableTest extends LockContract {
    @RegisterExtension
    static final SharedCluster shared = new SharedCluster();

    static final KindSample<SharedLockTable> SAMPLE = KindSample.of(
            HoldfastClient::locks, table -> table.get("key").acquire().close());

    private final SharedLockTable table = shared.client().locks(shared.name());
    private final SharedLockTable ofOther = shared.other().locks(table.name());
    private final SharedKeyLock lock = table.get("key");

    @Override
    Lock mine() {
        return lock;
    }

    @Override
    Lock others() {
        return ofOther.get("key");
    }

    @Override
    long waiting() {
        return lock.getQueueLength();
    }

    @Test
    void instancesOfOneKey_areOneReentrantLock_andOtherKeysAreNot() {
        lock.lock();
        table.get("key").lock();
        assertThat(table.get("key").getHoldCount()).isEqualTo(2);
        assertThat(table.get("other").isHeldByCurrentThread()).isFalse();
        assertThat(ofOther.get("other").tryLock()).isTrue();
        assertThat(lock)
                .isEqualTo(ofOther.get("key"))
                .isNotEqualTo(table.get("other"))
                .isNotEqualTo(table);
        assertThat(table.inspect().keys())
                .extracting(LockTableInfo.KeyInfo::key)
                .containsExactly("key", "other");
        assertThat(lock.inspect().holdCount()).isEqualTo(2);

        table.get("key").unlock();
        table.get("key").unlock();
        ofOther.get("other").unlock();
        assertThat(table.inspect().keysInUse()).isZero();
    }

    @Test
    void forcedRelease_makesTheGuardStale_andTheNextTokenIsGreater() throws Exception {
        LockHandle held = lock.acquire();
        var guarded = shared.client().event(shared.name()).guardedBy(lock.guard());
        guarded.set();

        assertThat(ofOther.get("key").forceRelease()).isTrue();

        try (LockHandle next = ofOther.get("key").acquire()) {
            assertThat(next.token()).isGreaterThan(held.token());
            assertThatThrownBy(guarded::clear).isInstanceOf(StaleTokenException.class);
            assertThatThrownBy(held::release)
                    .isInstanceOf(LeaseLostException.class)
                    .hasMessageContaining("'key'");
        }
    }

    @Test
    void deadlock_namesTheKeys_andADeletionEndsTheWait() throws Exception {
        table.get("a").lock();
        ofOther.get("b").lock();
        var wait = ofOther.get("a").acquireAsync();
        Await.until(table.get("a")::hasQueuedThreads);

        assertThatThrownBy(table.get("b")::lock)
                .isInstanceOf(DeadlockException.class)
                .hasMessageContainingAll(table.name() + "[a]", table.name() + "[b]");

        shared.client().delete(table.name());
        assertThatThrownBy(wait::get).hasCauseInstanceOf(ObjectDeletedException.class);
    }

    @Test
    void wrongUse_saysWhatToDo() {
        assertThatThrownBy(() -> table.get("")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> table.get("é".repeat(257))).hasMessageContaining("lock-key-bytes");
        assertThatThrownBy(lock::newCondition).hasMessageContaining("Use a lock with a name");
        assertThatThrownBy(() -> shared.client().dict(shared.name()).put("lock", lock))
                .hasMessageContaining("Store its table and its key");
        assertThatThrownBy(() -> shared.client().drop(lock)).hasMessageContaining("drop its table");
        var many = IntStream.range(0, 129).mapToObj(i -> table.get("key" + i)).toList();
        assertThatThrownBy(() -> shared.client().tryLockAll(many)).hasMessageContaining("Use lockAll");
    }

    @Test
    void acquireAfterALoss_beginsANewHold_andTheOldHandleReportsTheLoss() throws Exception {
        LockHandle lost = lock.acquire();
        ofOther.get("key").forceRelease();

        lock.lock();

        assertThat(lock.getHoldCount()).isEqualTo(1);
        lock.unlock();
        assertThatThrownBy(lock::unlock).isInstanceOf(IllegalMonitorStateException.class);
        assertThatThrownBy(lost::release).isInstanceOf(LeaseLostException.class);
    }

    @Test
    void example() throws InterruptedException {
        HoldfastClient client = shared.client();
        // example: lock_table
        SharedLockTable orders = client.locks("example/orders"); // once
        SharedDict<String, String> states = client.dict("example/order-states", String.class, String.class);

        try (LockHandle held = orders.get("4711").acquire()) {
            states.guardedBy(held).put("4711", "paid");
        }

        Lock lock = orders.get("4712").withLease(Duration.ofSeconds(30)); // the hold ends after 30 s at the latest
        if (lock.tryLock(5, TimeUnit.SECONDS)) {
            try {
                states.putIfAbsent("4712", "new");
            } finally {
                lock.unlock();
            }
        }
        // end
        assertThat(states).containsEntry("4711", "paid").containsEntry("4712", "new");
    }
}
