// SPDX-License-Identifier: Apache-2.0
package io.holdfast.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.HoldfastClient;
import io.holdfast.spring.integration.HoldfastLockRegistry;
import java.time.Duration;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.integration.leader.Context;
import org.springframework.integration.leader.DefaultCandidate;
import org.springframework.integration.support.leader.LockRegistryLeaderInitiator;

@Timeout(120)
@SuppressWarnings("LockNotBeforeTry") // the tests release their locks step by step
class LockRegistryIT {
    private final String name = Cluster.name();
    private final HoldfastLockRegistry registry = new HoldfastLockRegistry(Cluster.CLIENT, name);
    private final List<String> events = new CopyOnWriteArrayList<>();

    private boolean isLocked(String key) {
        return Cluster.CLIENT.locks(name).get(key).isLocked();
    }

    @Test
    void lock_isReentrant_andExcludesOtherThreads() throws InterruptedException {
        registry.obtain("a").lock();
        long token = registry.handle("a").token();
        assertThat(registry.obtain("a").tryLock(0, TimeUnit.SECONDS)).isTrue();
        assertThat(registry.handle("a").token()).isEqualTo(token);
        assertThat(CompletableFuture.supplyAsync(registry.obtain("a")::tryLock).join())
                .isFalse();

        registry.obtain("a").unlock();
        assertThat(isLocked("a")).isTrue();
        registry.obtain("a").unlock();
        assertThat(isLocked("a")).isFalse();
        assertThatThrownBy(registry.obtain("a")::unlock).isInstanceOf(IllegalMonitorStateException.class);
    }

    @Test
    void callbacksOnOneThread_shareNoHold() {
        Lock lock = registry.obtain("a");
        for (int i = 0; i < 20; i++) { // more than the client has threads
            boolean isFirst = i == 0;
            CompletableFuture<Boolean> admitted = Cluster.CLIENT.transactAsync(attempt -> {
                assertThatThrownBy(lock::unlock).isInstanceOf(IllegalMonitorStateException.class);
                return lock.tryLock() && registry.obtain("a").tryLock();
            });
            assertThat(admitted.join()).isEqualTo(isFirst);
        }
    }

    @Test
    void wrongUse_acquiresNothing() {
        assertThatThrownBy(() -> registry.obtain(7)).hasMessageContaining("must be a String: 7");
        Thread.currentThread().interrupt();
        assertThatThrownBy(registry.obtain("a")::lockInterruptibly).isInstanceOf(InterruptedException.class);
        assertThat(isLocked("a")).isFalse();
    }

    @Test
    void lostHold_isReported_andNotReplacedByANewGrant() {
        Lock lock = registry.obtain("a");
        assertThat(lock.tryLock()).isTrue();
        Cluster.CLIENT.locks(name).get("a").forceRelease();

        assertThatThrownBy(lock::tryLock).isInstanceOf(CannotAcquireLockException.class);
        assertThat(isLocked("a")).isFalse();
        assertThatThrownBy(lock::unlock).isInstanceOf(ConcurrentModificationException.class);
        assertThat(lock.tryLock()).isTrue();
    }

    @Test
    @Tag("long")
    void leaderInitiator_leadsThroughAFailover_andStepsDownWithoutAMajority() throws Exception {
        try (HoldfastClient one = Cluster.NODES.connect(builder -> builder.ttl(Duration.ofMinutes(2)));
                HoldfastClient two = Cluster.NODES.connect(builder -> builder.ttl(Duration.ofMinutes(2)))) {
            LockRegistryLeaderInitiator first = initiator("first", one);
            Cluster.await(first.getContext()::isLeader);
            LockRegistryLeaderInitiator second = initiator("second", two);

            int failed = Cluster.NODES.leader();
            Cluster.NODES.stopNode(failed);
            int next = Cluster.NODES.leader();
            Cluster.await(
                    () -> first.getContext().isLeader() || second.getContext().isLeader());
            Cluster.NODES.stopNode(next);
            Cluster.await(() -> events.size() % 2 == 0);
            assertThat(one.sessionId())
                    .as("the leader has not waited for the end of its session")
                    .isNotZero();
            Cluster.NODES.restartNode(failed);
            Cluster.NODES.restartNode(next);
            Cluster.await(() -> events.size() % 2 == 1);

            first.destroy();
            Cluster.await(second.getContext()::isLeader);
            second.destroy();
            Cluster.await(() -> events.size() % 2 == 0 && !isLocked("leader"));
        }
        // The initiator releases its lock before it reports that, so the reports of two instances may change places.
        assertThat(events).startsWith("+first", "-first").contains("+second", "-second");
    }

    @SuppressWarnings("unchecked") // the registry has the raw type of Spring Integration 6
    private LockRegistryLeaderInitiator initiator(String id, HoldfastClient client) {
        var initiator = new LockRegistryLeaderInitiator(
                new HoldfastLockRegistry(client, name), new DefaultCandidate(id, "leader") {
                    @Override
                    public void onGranted(Context context) {
                        events.add("+" + id);
                    }

                    @Override
                    public void onRevoked(Context context) {
                        events.add("-" + id);
                    }
                });
        initiator.setHeartBeatMillis(50);
        initiator.start();
        return initiator;
    }
}
