// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract.latch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.errors.StaleTokenException;
import io.holdfast.client.latch.SharedLatch;
import io.holdfast.client.lock.SharedLock;
import io.holdfast.contract.Await;
import io.holdfast.contract.KindSample;
import io.holdfast.contract.OtherThread;
import io.holdfast.contract.SharedCluster;
import io.holdfast.contract.WaitKind;
import io.holdfast.contract.WaitKind.Wait;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the contract of {@link CountDownLatch} with the JDK's class and with ours, and the additions of ours. */
class SharedLatchTest {
    @RegisterExtension
    static final SharedCluster shared = new SharedCluster();

    static final KindSample<SharedLatch> SAMPLE = KindSample.of(
            (client, name) -> client.latch(name, 0),
            latch -> latch.await(Duration.ZERO),
            WaitKind.observing("LATCH", (client, other, name) -> {
                SharedLatch mine = client.latch(name, 1);
                SharedLatch theirs = other.latch(name, 1);
                return new Wait(
                        mine::await,
                        mine::awaitAsync,
                        () -> theirs.inspect().waiters().total(),
                        theirs::countDown);
            }));

    private interface TimedWait {
        boolean await(long time, TimeUnit unit) throws InterruptedException;
    }

    /** Methods that both classes have. */
    private record AnyLatch(Runnable countDown, LongSupplier count, OtherThread.Action await, TimedWait timed) {}

    enum Implementation {
        JDK,
        HOLDFAST
    }

    private static AnyLatch latch(Implementation implementation, int count) {
        if (implementation == Implementation.JDK) {
            CountDownLatch latch = new CountDownLatch(count);
            return new AnyLatch(latch::countDown, latch::getCount, latch::await, latch::await);
        }
        SharedLatch mine = shared.client().latch(shared.name(), count);
        SharedLatch others = shared.other().latch(mine.name(), count);
        return new AnyLatch(mine::countDown, others::getCount, others::await, others::await);
    }

    private static List<OtherThread.Action> bothWaits(AnyLatch latch) {
        return List.of(
                latch.await(),
                () -> assertThat(latch.timed().await(Long.MAX_VALUE, TimeUnit.DAYS))
                        .isTrue());
    }

    @ParameterizedTest
    @EnumSource
    void negativeCount_isRefused(Implementation implementation) {
        assertThatThrownBy(() -> latch(implementation, -1)).isInstanceOf(IllegalArgumentException.class);
    }

    @ParameterizedTest
    @EnumSource
    void countDown_decreasesTheCount_untilItIsZero(Implementation implementation) {
        AnyLatch latch = latch(implementation, 2);
        for (long expected : new long[] {2, 1, 0, 0}) {
            assertThat(latch.count().getAsLong()).isEqualTo(expected);
            latch.countDown().run();
        }
    }

    @ParameterizedTest
    @EnumSource
    void await_returnsAtZero_andNotBefore(Implementation implementation) throws Exception {
        AnyLatch latch = latch(implementation, 2);
        List<OtherThread<Void>> waiters =
                bothWaits(latch).stream().map(OtherThread::runs).toList();
        Await.until(() -> waiters.stream().allMatch(OtherThread::isParked));
        latch.countDown().run();
        assertThat(latch.count().getAsLong()).isEqualTo(1);
        assertThat(waiters).noneMatch(OtherThread::isDone);

        latch.countDown().run();

        for (OtherThread<Void> waiter : waiters) {
            waiter.result();
        }
        latch.await().run();
        assertThat(latch.timed().await(-1, TimeUnit.DAYS)).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void await_thatTimesOut_isFalse(Implementation implementation) throws Exception {
        AnyLatch latch = latch(implementation, 1);
        for (long millis : new long[] {Long.MIN_VALUE, -1, 0, 20}) {
            assertThat(latch.timed().await(millis, TimeUnit.MILLISECONDS)).isFalse();
        }
        assertThat(latch.count().getAsLong()).isEqualTo(1);
    }

    @ParameterizedTest
    @EnumSource
    void await_whenInterruptedBefore_throwsEvenAtZero_andClearsTheStatus(Implementation implementation) {
        for (OtherThread.Action wait : bothWaits(latch(implementation, 0))) {
            Thread.currentThread().interrupt();
            assertThatThrownBy(wait::run).isInstanceOf(InterruptedException.class);
            assertThat(Thread.interrupted()).isFalse();
        }
    }

    @ParameterizedTest
    @EnumSource
    void await_whenInterruptedMeanwhile_throws_andKeepsTheCount(Implementation implementation) throws Exception {
        AnyLatch latch = latch(implementation, 1);
        for (OtherThread.Action wait : bothWaits(latch)) {
            OtherThread<Void> waiter = OtherThread.runs(wait);
            Await.until(waiter::isParked);
            waiter.interrupt();
            assertThatThrownBy(waiter::result).hasCauseInstanceOf(InterruptedException.class);
        }
        assertThat(latch.count().getAsLong()).isEqualTo(1);
    }

    @Test
    void trySetCount_worksOnlyAtZero_andEarlierWaitsSucceed() throws Exception {
        SharedLatch latch = shared.client().newLatch(1);
        CompletableFuture<Void> waiting = latch.awaitAsync();
        assertThat(latch.trySetCount(7)).isFalse();
        assertThatThrownBy(() -> latch.trySetCount(0)).isInstanceOf(IllegalArgumentException.class);

        CompletableFuture<Void> down = latch.countDownAsync();
        assertThat(latch.trySetCountAsync(3).get()).isTrue();

        CompletableFuture.allOf(down, waiting).get();
        assertThat(latch.getCountAsync().get()).isEqualTo(3);
        assertThat(latch.awaitAsync(Duration.ZERO).get()).isFalse();
        Awaitility.await().until(() -> latch.stale().getCount().value() == 3);
    }

    @Test
    void cancelledWait_andClosedClient_leaveNoWaiter_andKeepTheCount() throws Exception {
        SharedLatch latch = shared.client().latch(shared.name(), 1);
        CompletableFuture<Void> cancelled = latch.awaitAsync();
        CompletableFuture<Void> closed;
        try (HoldfastClient third = shared.cluster().connect()) {
            closed = third.latch(latch.name(), 1).awaitAsync();
            Await.until(() -> latch.inspect().waiters().total() == 2);
        }
        cancelled.cancel(false);

        Await.until(() ->
                closed.isCompletedExceptionally() && latch.inspect().waiters().total() == 0);
        assertThat(latch.inspect().count()).isEqualTo(1);
    }

    @Test
    void latchInAContainer_isTheSameLatch() {
        SharedLatch latch = shared.client().newLatch(2);
        String name = shared.name();
        shared.client().dict(name).put("latch", latch);

        shared.other().dict(name, String.class, SharedLatch.class).get("latch").countDown();

        assertThat(latch.getCount()).isEqualTo(1);
    }

    @Test
    void countDown_withAStaleGuard_changesNothing() throws Exception {
        SharedLatch latch = shared.client().newLatch(2);
        SharedLock lock = shared.client().newLock();
        SharedLatch guarded = latch.guardedBy(lock.acquire());
        guarded.countDown();
        lock.forceRelease();

        assertThatThrownBy(guarded::countDown).isInstanceOf(StaleTokenException.class);
        assertThat(latch.getCount()).isEqualTo(1);
    }

    @Test
    void example_runs() throws Exception {
        HoldfastClient client = shared.client();
        // example: latch
        SharedLatch shards = client.latch("example/import/shards", 3);
        for (int shard = 0; shard < 3; shard++) {
            new Thread(shards::countDown).start(); // each worker counts down when it is done, in any process
        }
        if (!shards.await(Duration.ofMinutes(1))) {
            throw new IllegalStateException(shards.getCount() + " shards are missing");
        }
        shards.trySetCount(5); // the next import has five shards
        // end
        assertThat(shards.getCount()).isEqualTo(5);
    }
}
