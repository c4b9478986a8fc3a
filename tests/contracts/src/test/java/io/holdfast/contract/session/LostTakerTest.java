// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.LockOptions;
import io.holdfast.client.lock.SharedCondition;
import io.holdfast.client.lock.SharedLock;
import io.holdfast.client.queue.Delivery;
import io.holdfast.client.queue.QueueOptions;
import io.holdfast.client.queue.SharedQueue;
import io.holdfast.client.semaphore.SemaphoreOptions;
import io.holdfast.client.semaphore.SharedSemaphore;
import io.holdfast.contract.Await;
import io.holdfast.contract.OtherThread;
import io.holdfast.testing.HoldfastExtension;
import io.holdfast.testing.HoldfastTestCluster;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests a process that waits for something of every kind, and is killed before it receives any of it. It is frozen
 * first, so the cluster grants everything before it notices.
 */
@Tag("slow")
class LostTakerTest {
    private static final LockOptions NOBODYS_LOCK = LockOptions.DEFAULT.ownedByNobody();
    private static final SemaphoreOptions NOBODYS_PERMITS = SemaphoreOptions.DEFAULT.ownedByNobody();
    private static final QueueOptions ONCE = QueueOptions.DEFAULT.maxDeliveries(1);
    private static final List<String> ITEMS = List.of("1", "2", "3", "4", "5");

    @RegisterExtension
    static final HoldfastExtension holdfast = HoldfastExtension.of(
            HoldfastTestCluster.builder().nodes(3).ttl(Duration.ofSeconds(12)).grace(Duration.ofSeconds(1)));

    private final HoldfastClient client = holdfast.connect();
    private final SharedQueue<String> queue = client.queue("lost/items", String.class);
    private final SharedQueue<String> once = client.queue("lost/once", String.class, ONCE);
    private final SharedLock lock = client.lock("lost/lock", NOBODYS_LOCK);
    private final SharedSemaphore semaphore = client.semaphore("lost/semaphore", 1, NOBODYS_PERMITS);
    private final SharedLock monitor = client.lock("lost/monitor");
    private final SharedCondition condition = monitor.condition("lost/condition");

    @Test
    void whatADeadWaiterWasGranted_goesToOthers_inOrder() throws Exception {
        try (client;
                OtherProcess taker =
                        OtherProcess.start(Taker.class, holdfast.cluster().connectString())) {
            queue.put("seen");
            assertThat(taker.ask("take")).isEqualTo("seen");
            LockHandle held = lock.acquire();
            semaphore.acquire();
            assertThat(taker.ask("wait")).isEqualTo("waits");
            Await.until(() -> queue.inspect().getters().total() == ITEMS.size()
                    && once.inspect().getters().total() == 1
                    && lock.inspect().waiters().total() == 1
                    && semaphore.inspect().waiters().total() == 1
                    && condition.inspect().waiters().total() == 1);
            OtherThread<Boolean> notified = OtherThread.calls(this::awaitNotification);
            Await.until(() -> condition.inspect().waiters().total() == 2);

            taker.freeze();
            for (String item : ITEMS) {
                queue.put(item);
            }
            once.put("once");
            held.release();
            semaphore.release();
            try (LockHandle signalling = monitor.acquire()) {
                condition.signal();
                assertThat(signalling.isHeld()).isTrue();
            }
            assertThat(queue).as("all is granted to the dead").isEmpty();
            assertThat(lock.tryLock()).isFalse();
            taker.kill9();

            for (String item : ITEMS) {
                assertThat(queue.poll(30, TimeUnit.SECONDS)).isEqualTo(item);
            }
            try (Delivery<String> delivery = once.receive(Duration.ofSeconds(30))) {
                assertThat(delivery.deliveries())
                        .as("nobody has received it yet")
                        .isEqualTo(1);
                delivery.ack();
            }
            assertThat(lock.tryLock(30, TimeUnit.SECONDS)).isTrue();
            assertThat(semaphore.tryAcquire(30, TimeUnit.SECONDS)).isTrue();
            assertThat(notified.result())
                    .as("notified in the place of the dead")
                    .isTrue();
        }
    }

    @SuppressWarnings("WaitNotInLoop") // there are no spurious wake-ups
    private boolean awaitNotification() throws InterruptedException {
        monitor.lock();
        try {
            return condition.await(1, TimeUnit.MINUTES);
        } finally {
            monitor.unlock();
        }
    }

    /** Program of the process. */
    static final class Taker {
        private Taker() {}

        @SuppressWarnings("WaitNotInLoop") // it is killed before it wakes
        public static void main(String[] args) throws Exception {
            HoldfastClient client = HoldfastClient.builder()
                    .addresses(args[0])
                    .clientName("taker")
                    .connect();
            SharedQueue<String> queue = client.queue("lost/items", String.class);
            BufferedReader orders = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            OtherProcess.say("ready");
            orders.readLine();
            OtherProcess.say(queue.take());
            orders.readLine();
            List<CompletableFuture<?>> waits = new ArrayList<>();
            ITEMS.forEach(item -> waits.add(queue.takeAsync()));
            waits.add(client.queue("lost/once", String.class, ONCE).receiveAsync());
            waits.add(client.lock("lost/lock", NOBODYS_LOCK).acquireAsync());
            waits.add(client.semaphore("lost/semaphore", 1, NOBODYS_PERMITS).acquireAsync());
            OtherProcess.say("waits");
            SharedLock monitor = client.lock("lost/monitor");
            monitor.lock();
            monitor.condition("lost/condition").await();
            throw new AssertionError("it was to be killed before it wakes: " + waits);
        }
    }
}
