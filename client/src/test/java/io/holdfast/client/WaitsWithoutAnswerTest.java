// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.event.SharedEvent;
import io.holdfast.client.lock.SharedMutex;
import io.holdfast.client.semaphore.SharedSemaphore;
import io.holdfast.protocol.v1.Command;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests timed and interrupted waits whose answer is late. Their result must be the decision of the cluster. */
@Timeout(60)
class WaitsWithoutAnswerTest {
    private static final Duration SHORT = Duration.ofMillis(10);
    /** Longer than the time after which the client cancels a short wait. */
    private static final long LONGER_MILLIS = 600;

    /** Kinds of objects that a client can acquire. */
    enum Kind {
        LOCK {
            @Override
            Taker open(HoldfastClient client) {
                return mutex(client.lock("taken"));
            }
        },
        RLOCK {
            @Override
            Taker open(HoldfastClient client) {
                return mutex(client.rlock("taken"));
            }
        },
        SEMAPHORE {
            @Override
            Taker open(HoldfastClient client) {
                SharedSemaphore semaphore = client.semaphore("taken", 1);
                return new Taker() {
                    @Override
                    public boolean take(Duration timeout) throws InterruptedException {
                        return semaphore.tryAcquire(timeout.toNanos(), TimeUnit.NANOSECONDS);
                    }

                    @Override
                    public CompletableFuture<Boolean> takeAsync(Duration timeout) {
                        return semaphore.tryAcquireAsync(1, timeout);
                    }
                };
            }
        };

        abstract Taker open(HoldfastClient client);

        private static Taker mutex(SharedMutex mutex) {
            return new Taker() {
                @Override
                public boolean take(Duration timeout) throws InterruptedException {
                    return mutex.tryLock(timeout.toNanos(), TimeUnit.NANOSECONDS);
                }

                @Override
                public CompletableFuture<Boolean> takeAsync(Duration timeout) {
                    return mutex.tryAcquireAsync(timeout).thenApply(handle -> handle != null);
                }
            };
        }
    }

    interface Taker {
        boolean take(Duration timeout) throws InterruptedException;

        CompletableFuture<Boolean> takeAsync(Duration timeout);
    }

    private FakeCluster cluster;
    private HoldfastClient client;

    @BeforeEach
    void connect() {
        cluster = new FakeCluster(2);
        client = cluster.client().connect();
    }

    @AfterEach
    void close() {
        client.close();
        cluster.close();
    }

    private static <T> Thread started(FutureTask<T> task) {
        Thread thread = new Thread(task);
        thread.start();
        return thread;
    }

    /** Starts a call whose command takes effect, but whose outcome does not arrive. */
    private Thread unanswered(FutureTask<?> call) throws InterruptedException {
        cluster.mute();
        int before = cluster.received.size();
        Thread thread = started(call);
        cluster.await(() -> cluster.received.size() > before);
        return thread;
    }

    private void awaitCancel() throws InterruptedException {
        cluster.await(() -> cluster.received.stream().anyMatch(Command::hasCancel));
    }

    private void answer() {
        cluster.unmute();
        cluster.breakStreams();
    }

    private void loseTheLeader() throws InterruptedException {
        int hellos = cluster.hellos();
        cluster.lead(-1);
        cluster.breakStreams();
        cluster.await(() -> cluster.hellos() > hellos); // the client searches for a leader, and sends nothing
    }

    private static void awaitWaiting(Thread thread) {
        while (thread.getState() != Thread.State.WAITING && thread.getState() != Thread.State.TIMED_WAITING) {
            Thread.onSpinWait();
        }
    }

    @ParameterizedTest
    @EnumSource
    void timedWait_thatWasGranted_isTrue_howeverLateTheAnswerIs(Kind kind) throws Exception {
        Taker taker = kind.open(client);
        FutureTask<Boolean> taking = new FutureTask<>(() -> taker.take(SHORT));
        unanswered(taking);
        awaitCancel();
        assertThat(taking).isNotDone();
        answer();
        assertThat(taking.get()).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void futureOfATimedWait_thatWasGranted_isTrue_howeverLateTheAnswerIs(Kind kind) throws Exception {
        Taker taker = kind.open(client);
        cluster.mute();
        CompletableFuture<Boolean> taking = taker.takeAsync(SHORT);
        awaitCancel();
        assertThat(taking).isNotDone();
        answer();
        assertThat(taking.get(20, TimeUnit.SECONDS)).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void timedWait_thatWasNotSent_isFalseInTime_andNeverSent(Kind kind) throws Exception {
        Taker taker = kind.open(client);
        loseTheLeader();
        int sent = cluster.received.size();
        assertThat(taker.take(SHORT)).isFalse();
        assertThat(taker.takeAsync(SHORT).get(20, TimeUnit.SECONDS)).isFalse();
        cluster.lead(0);
        client.event("later").set();
        assertThat(cluster.received.subList(sent, cluster.received.size()))
                .noneMatch(command -> command.hasLock() || command.hasSemaphore() || command.hasCancel());
    }

    @ParameterizedTest
    @EnumSource
    void interruptedWait_thatWasGranted_succeeds_andKeepsTheStatus(Kind kind) throws Exception {
        Taker taker = kind.open(client);
        FutureTask<Boolean> taking = new FutureTask<>(
                () -> taker.take(Duration.ofDays(1)) && Thread.currentThread().isInterrupted());
        Thread thread = unanswered(taking);
        thread.interrupt();
        awaitCancel();
        assertThat(taking).isNotDone();
        answer();
        assertThat(taking.get()).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void interruptedWait_thatWasNotSent_throwsAtOnce(Kind kind) throws Exception {
        Taker taker = kind.open(client);
        loseTheLeader();
        FutureTask<Boolean> taking = new FutureTask<>(() -> taker.take(Duration.ofDays(1)));
        Thread thread = started(taking);
        awaitWaiting(thread);
        thread.interrupt();
        assertThatThrownBy(taking::get).hasCauseInstanceOf(InterruptedException.class);
    }

    @Test
    void timedWaits_thatTheNextLeaderReceivesTooLate_areFalse_andLeaveNoWaiter() throws Exception {
        Taker taker = Kind.LOCK.open(client);
        try (HoldfastClient other = cluster.client().connect()) {
            assertThat(other.lock("taken").tryLock()).isTrue();
            cluster.lead(1);
            cluster.freeze(0);
            CompletableFuture<Boolean> future = taker.takeAsync(SHORT);
            assertThat(taker.take(SHORT)).isFalse();
            assertThat(future.get(20, TimeUnit.SECONDS)).isFalse();
            assertThat(cluster.waiters("taken")).isZero();
        }
    }

    @Test
    void timedWaitForAnEvent_isNotFalse_whileNobodyCanSayWhetherItIsSet() throws Exception {
        SharedEvent event = client.event("event");
        event.set();
        loseTheLeader();
        FutureTask<Boolean> waiting = new FutureTask<>(() -> event.await(SHORT));
        started(waiting);
        CompletableFuture<Boolean> future = event.awaitAsync(SHORT);
        assertThatThrownBy(() -> waiting.get(LONGER_MILLIS, TimeUnit.MILLISECONDS))
                .isInstanceOf(TimeoutException.class);
        assertThat(future).isNotDone();
        cluster.lead(0);
        assertThat(waiting.get()).isTrue();
        assertThat(future.get(20, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void interruptedWaitForAnEvent_throwsAtOnce_withoutAnAnswer() throws Exception {
        SharedEvent event = client.event("event");
        FutureTask<Boolean> waiting = new FutureTask<>(() -> event.await(Duration.ofDays(1)));
        unanswered(waiting).interrupt();
        assertThatThrownBy(waiting::get).hasCauseInstanceOf(InterruptedException.class);
        answer();
        cluster.await(() -> cluster.waiters("event") == 0);
    }
}
