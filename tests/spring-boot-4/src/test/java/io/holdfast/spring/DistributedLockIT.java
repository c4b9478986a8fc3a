// SPDX-License-Identifier: Apache-2.0
package io.holdfast.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.spring.integration.HoldfastDistributedLockRegistry;
import java.time.Duration;
import java.util.ConcurrentModificationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.integration.support.locks.DistributedLock;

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

    private Duration left() {
        return registry.handle("a").leaseLeft().orElseThrow();
    }
}
