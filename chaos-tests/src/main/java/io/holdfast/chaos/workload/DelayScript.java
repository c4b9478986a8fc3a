// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.queue.Delivery;
import io.holdfast.client.queue.QueueOptions;
import io.holdfast.client.queue.SharedQueue;
import java.time.Duration;

/** Delays items. Log time is never faster than real time, so no item may be available before its delay. */
final class DelayScript implements Script {
    private static final Duration DELAY = Duration.ofMillis(200);

    @Override
    public void run(Trial trial) {
        SharedQueue<Long> queue = trial.create(client -> client.newQueue(trial.values(), QueueOptions.DEFAULT));
        long ticket = trial.get("put for much later", () -> queue.putDelayed(9L, Trial.LONG));
        trial.expect("put with a delay", "1 in time", () -> {
            long began = System.nanoTime();
            queue.putDelayed(1L, DELAY);
            queue.delayedBy(DELAY).put(2L);
            return queue.take() + timing(began);
        });
        trial.expect("nack with a delay", "2 in time", () -> {
            Delivery<Long> delivery = queue.receive();
            long began = System.nanoTime();
            delivery.nack(DELAY);
            return queue.take() + timing(began);
        });
        trial.expect("count", "0 and 1", () -> queue.size() + " and " + queue.delayedCount());
        trial.expect(
                "cancel", "true and false", () -> queue.cancelDelayed(ticket) + " and " + queue.cancelDelayed(ticket));
    }

    private static String timing(long began) {
        return System.nanoTime() - began < DELAY.toNanos() ? " too early" : " in time";
    }
}
