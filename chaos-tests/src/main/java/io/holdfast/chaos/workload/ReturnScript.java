// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.queue.Delivery;
import io.holdfast.client.queue.QueueOptions;
import io.holdfast.client.queue.SharedQueue;
import java.util.List;

/** Returns dead letters and taken items to a queue, also beyond its bound. */
final class ReturnScript implements Script {
    @Override
    public void run(Trial trial) {
        SharedQueue<Long> dead = trial.create(client -> client.newQueue(Long.class));
        SharedQueue<Long> queue = trial.create(client -> client.newQueue(
                client.codec(Long.class), QueueOptions.DEFAULT.maxsize(1).maxDeliveries(1, dead)));
        trial.expect("put", true, () -> queue.offer(1L));
        trial.expect("fail", () -> queue.receive().nack(), 1, dead::size);
        try (Wire wire = new Wire(trial)) {
            String none = "redrive { dead_letter: " + dead.id() + " max: 1 after: 1 through: 1 }";
            trial.expect("redrive an empty range", () -> wire.command(Wire.to("queue", queue, none)), 0, queue::size);
            trial.expect("redrive", 1, () -> queue.redrive(5));
            String beyond = "put { values { integer: 2 } beyond_maxsize: true }";
            trial.expect("exceed the bound", () -> wire.command(Wire.to("queue", queue, beyond)), 2, queue::size);

            trial.expect("put two", true, () -> dead.addAll(List.of(3L, 4L)));
            long id = trial.get("read an id", () -> {
                try (Delivery<Long> first = dead.receive()) {
                    return first.id();
                }
            });
            trial.expect("take", 3, dead::poll);
            String back = "put { values { integer: 3 } returned_ids: " + id + " returned_deliveries: 1 }";
            trial.expect("return", () -> wire.command(Wire.to("queue", dead, back)), "[3, 4]", () -> List.copyOf(dead));
        }
    }
}
