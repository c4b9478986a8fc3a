// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.errors.LeaseLostException;
import io.holdfast.client.errors.StaleTokenException;
import io.holdfast.client.event.SharedEvent;
import io.holdfast.client.lock.LockGroup;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.SharedKeyLock;
import io.holdfast.client.lock.SharedLockTable;
import io.holdfast.client.lock.SharedRLock;
import io.holdfast.client.step.Step;
import io.holdfast.client.transaction.Transaction;
import io.holdfast.client.transaction.TransactionResult;
import io.holdfast.client.value.Typecode;
import io.holdfast.contract.Await;
import io.holdfast.contract.OtherThread;
import io.holdfast.testing.HoldfastExtension;
import io.holdfast.testing.HoldfastTestCluster;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests leases, transactions and calls for several locks while the leader changes. */
@Tag("nightly")
class HoldsAcrossLeadersTest {
    private static final int CALLERS = 4;

    @RegisterExtension
    static final HoldfastExtension holdfast = HoldfastExtension.of(
            HoldfastTestCluster.builder().nodes(3).ttl(Duration.ofMinutes(1)).grace(Duration.ofSeconds(20)));

    private final HoldfastClient one = holdfast.connect();
    private final HoldfastClient other = holdfast.connect();

    private interface Call {
        void run(HoldfastClient client, int caller) throws Exception;
    }

    @AfterEach
    void close() {
        one.close();
        other.close();
    }

    private static void changeLeader() {
        HoldfastTestCluster cluster = holdfast.cluster();
        int leader = cluster.leader();
        cluster.stopNode(leader);
        assertThat(cluster.leader()).isNotEqualTo(leader);
        cluster.restartNode(leader);
    }

    /** Repeats the call in several threads, before, during and after two changes of the leader. */
    private void repeatAcrossLeaders(Call call) throws Exception {
        AtomicBoolean enough = new AtomicBoolean();
        AtomicLong calls = new AtomicLong();
        List<OtherThread<Void>> callers = IntStream.range(0, CALLERS)
                .mapToObj(caller -> OtherThread.runs(() -> {
                    while (!enough.get()) {
                        call.run(caller % 2 == 0 ? one : other, caller);
                        calls.incrementAndGet();
                    }
                }))
                .toList();
        try {
            for (int leaders = 1; leaders <= 3; leaders++) {
                long before = calls.get();
                Await.until(() -> calls.get() > before + 5 * CALLERS);
                if (leaders < 3) {
                    changeLeader();
                }
            }
        } finally {
            enough.set(true);
            for (OtherThread<Void> caller : callers) {
                caller.result();
            }
        }
    }

    @Test
    void lease_continuesWithItsToken_andEndsInTheClientFirst() throws Exception {
        SharedRLock lock = one.rlock("leased");
        LockHandle held = lock.withLease(Duration.ofHours(1)).acquire();
        CompletableFuture<LockHandle> next = other.rlock("leased").acquireAsync();
        CompletableFuture<Boolean> overlapped = next.thenApply(granted -> held.isHeld());
        SharedEvent guarded = one.event("guarded").guardedBy(held);
        Await.until(lock::hasQueuedThreads);

        changeLeader();

        Await.until(held::isHeld);
        guarded.set();
        assertThat(held.leaseLeft().orElseThrow()).isBetween(Duration.ofMinutes(30), Duration.ofHours(1));
        assertThat(next).isNotDone();

        held.extendLease(Duration.ofSeconds(3)); // the next leader must fire this timer
        changeLeader();

        assertThat(overlapped.get(1, TimeUnit.MINUTES)).isFalse();
        assertThat(next.get().token()).isGreaterThan(held.token());
        assertThatThrownBy(guarded::clear).isInstanceOf(StaleTokenException.class);
        assertThatThrownBy(held::release).isInstanceOf(LeaseLostException.class);
    }

    @Test
    void commit_takesEffectOnceAndWhole() throws Exception {
        Queue<Long> answers = new ConcurrentLinkedQueue<>();

        repeatAcrossLeaders((client, caller) -> {
            Step<Long> credit =
                    client.value("credit", Typecode.INT64, 0L).step().addAndGet(1L);
            Step<Long> debit = client.value("debit", Typecode.INT64, 0L).step().addAndGet(-1L);
            Transaction transfer = client.transaction().then(credit, debit);
            // Several commits at once, so that the leader stops while some have no outcome.
            for (var sent : Stream.generate(transfer::commitAsync).limit(20).toList()) {
                TransactionResult result = sent.get();
                assertThat(result.get(credit) + result.get(debit)).isZero();
                answers.add(result.get(credit));
            }
        });

        long sum = one.value("credit", Typecode.INT64, 0L).get();
        assertThat(one.value("debit", Typecode.INT64, 0L).get()).isEqualTo(-sum);
        assertThat(answers.stream().sorted().toList())
                .isEqualTo(LongStream.rangeClosed(1, sum).boxed().toList());
    }

    @Test
    void lockAll_keepsItsFirstLock_whileItWaitsForTheSecond() throws Exception {
        SharedLockTable keys = one.locks("halfway");
        LockHandle blocking = other.locks("halfway").get("b").acquire();
        CompletableFuture<LockGroup> both = one.lockAllAsync(List.of(keys.get("b"), keys.get("a")));
        Await.until(keys.get("b")::hasQueuedThreads);
        long first = keys.get("a").inspect().token();

        changeLeader();

        assertThat(both).isNotDone();
        blocking.release();
        try (LockGroup held = both.get(1, TimeUnit.MINUTES)) {
            assertThat(held.handle(keys.get("a")).token()).isEqualTo(first);
            assertThat(held.handle(keys.get("b")).token()).isGreaterThan(blocking.token());
        }
        assertThat(keys.get("a").isLocked() || keys.get("b").isLocked()).isFalse();
    }

    @Test
    void lockAllAndTryLockAll_excludeEachOther_andLeaveNoLockHeld() throws Exception {
        AtomicInteger holders = new AtomicInteger();

        repeatAcrossLeaders((client, caller) -> {
            SharedLockTable keys = client.locks("contended");
            List<SharedKeyLock> locks = List.of(keys.get("k" + caller % 2), keys.get("k" + (1 - caller % 2)));
            try (LockGroup held = caller < 2 ? client.lockAll(locks) : client.tryLockAll(locks)) {
                if (held != null) {
                    assertThat(holders.incrementAndGet()).isOne();
                    assertThat(locks.get(0).inspect().token())
                            .isEqualTo(held.handle(locks.get(0)).token());
                    holders.decrementAndGet();
                }
            }
        });

        SharedLockTable keys = one.locks("contended");
        assertThat(keys.get("k0").isLocked() || keys.get("k1").isLocked()).isFalse();
    }
}
