// SPDX-License-Identifier: Apache-2.0
package io.holdfast.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.HoldfastClient;
import io.holdfast.spring.integration.HoldfastDistributedLockRegistry;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ConcurrentModificationException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.integration.support.locks.DistributedLock;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/** Tests the registry that needs Spring Integration 7. */
@Timeout(120)
class DistributedLockIT {
    private final String name = Cluster.name();
    private final HoldfastDistributedLockRegistry registry = new HoldfastDistributedLockRegistry(Cluster.CLIENT, name);
    private final DistributedLock lock = registry.obtain("a");

    private void awaitExpiry() throws InterruptedException {
        Cluster.await(() -> !Cluster.CLIENT.locks(name).get("a").isLocked());
    }

    @Test
    void hold_endsAfterItsTtl_andCannotBeRenewedThen() throws InterruptedException {
        lock.lock(Duration.ofMillis(50));
        awaitExpiry();

        assertThatThrownBy(() -> registry.renewLock("a")).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(lock::unlock).isInstanceOf(ConcurrentModificationException.class);
    }

    @Test
    void renewLock_setsTheEnd_whichARepeatedAcquireKeeps() throws InterruptedException {
        assertThat(lock.tryLock(Duration.ZERO, Duration.ofHours(1))).isTrue();
        lock.lock(Duration.ofHours(9));
        assertThat(left()).isBetween(Duration.ofMinutes(50), Duration.ofHours(1));
        registry.renewLock("a", Duration.ofHours(5));
        assertThat(left()).isBetween(Duration.ofHours(4), Duration.ofHours(5));
        registry.renewLock("a");
        assertThat(left()).isBetween(Duration.ofMinutes(50), Duration.ofHours(1));
    }

    @Test
    void renewal_needsNoRunningScheduler_andEndsWithTheThread() throws Exception {
        registry.setRenewalTaskScheduler(new ThreadPoolTaskScheduler());
        FutureTask<Boolean> rivalWins = new FutureTask<>(() -> {
            lock.lock(Duration.ofSeconds(3));
            try (HoldfastClient rival = Cluster.NODES.connect()) {
                return rival.locks(name).get("a").tryLock(4_500, TimeUnit.MILLISECONDS);
            }
        });
        new Thread(rivalWins).start();

        assertThat(rivalWins.get()).isFalse();
        awaitExpiry();
    }

    @Test
    void renewal_endsWithTheCallback() throws InterruptedException {
        registry.setRenewalTaskScheduler(new ThreadPoolTaskScheduler());
        Cluster.CLIENT
                .transactAsync(attempt -> {
                    lock.lock(Duration.ofSeconds(1));
                    return true;
                })
                .join();

        awaitExpiry();
    }

    @Test
    void renewLock_renewsATtlThatTheHoldGotAfterItsAcquire() {
        assertThat(lock.tryLock()).isTrue();
        registry.renewLock("a", Duration.ofHours(5));
        registry.renewLock("a", Duration.ofHours(1));
        registry.renewLock("a");
        assertThat(left()).isGreaterThan(Duration.ofHours(4));
    }

    /** Fails if a new version of Spring adds a default method, which may do nothing. */
    @Test
    void onlyInheritedDefaultMethod_isExecuteLocked() {
        assertThat(Stream.of(registry, lock)
                        .flatMap(each -> Stream.of(each.getClass().getMethods())))
                .filteredOn(Method::isDefault)
                .extracting(Method::getName)
                .containsOnly("executeLocked");
    }

    private Duration left() {
        return registry.handle("a").leaseLeft().orElseThrow();
    }
}
