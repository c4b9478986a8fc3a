// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.queue.Delivery;
import io.holdfast.client.queue.QueueOptions;
import io.holdfast.client.queue.SharedQueue;
import io.holdfast.contract.SharedCluster;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests delayed items. */
class DelayedItemsTest {
    private static final Duration NEVER = Duration.ofDays(1);

    @RegisterExtension
    static final SharedCluster shared = new SharedCluster();

    private final SharedQueue<String> queue =
            shared.client().queue(shared.name(), String.class, QueueOptions.DEFAULT.maxsize(2));

    @Test
    void delayedItems_useCapacity_untilTheyAreCancelledOrDue() throws Exception {
        long ticket = queue.putDelayed("cancelled", NEVER);
        queue.delayedBy(NEVER).add("cleared");
        CompletableFuture<Long> waiting = queue.putDelayedAsync("due", Duration.ZERO);
        assertThat(List.of(queue.sizeAsLong(), queue.delayedCount())).containsExactly(0L, 2L);
        assertThat(queue.isFull()).isTrue();
        assertThat(queue.remainingCapacity()).isZero();

        assertThat(queue.cancelDelayed(ticket)).isTrue();
        assertThat(queue.take()).isEqualTo("due");
        assertThat(queue.cancelDelayedAsync(waiting.get()).get()).isFalse();
        queue.clear();
        assertThat(queue.delayedCountAsync().get()).isZero();
    }

    @Test
    void rejectedItem_returnsWithItsId() throws Exception {
        queue.put("job");
        Delivery<String> first = queue.receive();
        assertThatThrownBy(() -> first.nack(Duration.ofSeconds(-1))).isInstanceOf(IllegalArgumentException.class);
        first.nack(Duration.ofMillis(1));
        Delivery<String> second = queue.receive();
        assertThat(second.id()).isEqualTo(first.id());
        assertThat(second.deliveries()).isEqualTo(2);

        second.nackAsync(NEVER).get();
        assertThat(queue.poll()).isNull();
        assertThat(queue.cancelDelayed(second.id())).isTrue();
        assertThat(queue.join(Duration.ZERO)).isTrue();
    }
}
