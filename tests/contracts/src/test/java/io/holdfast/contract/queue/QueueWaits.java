// SPDX-License-Identifier: Apache-2.0
package io.holdfast.contract.queue;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.queue.QueueOptions;
import io.holdfast.client.queue.SharedQueue;
import io.holdfast.contract.WaitKind;
import io.holdfast.contract.WaitKind.Wait;

/** Waits for queues. */
final class QueueWaits {
    private QueueWaits() {}

    static WaitKind[] all() {
        return new WaitKind[] {
            WaitKind.granting("TAKE", (mine, other, name) -> take(queue(mine, name), queue(other, name))),
            WaitKind.granting("RECEIVE", (mine, other, name) -> receive(queue(mine, name), queue(other, name))),
            WaitKind.granting("PUT", (mine, other, name) -> put(queue(mine, name), queue(other, name))),
            WaitKind.observing("JOIN", (mine, other, name) -> join(queue(mine, name), queue(other, name)))
        };
    }

    private static SharedQueue<String> queue(HoldfastClient client, String name) {
        return client.queue(name, String.class, QueueOptions.DEFAULT.maxsize(1));
    }

    private static Wait take(SharedQueue<String> mine, SharedQueue<String> other) {
        return new Wait(
                mine::poll,
                mine::pollAsync,
                () -> other.inspect().getters().total(),
                () -> other.put("item"),
                WaitKind::count,
                () -> other.inspect().unfinished() - other.size());
    }

    private static Wait receive(SharedQueue<String> mine, SharedQueue<String> other) {
        return new Wait(
                mine::receive,
                mine::receiveAsync,
                () -> other.inspect().getters().total(),
                () -> other.put("item"),
                WaitKind::count,
                () -> other.inspect().delivered());
    }

    private static Wait put(SharedQueue<String> mine, SharedQueue<String> other) {
        other.add("blocker");
        return new Wait(
                timeout -> mine.offer("item", timeout),
                timeout -> mine.offerAsync("item", timeout),
                () -> other.inspect().putters().total(),
                other::take,
                WaitKind::count,
                other::size);
    }

    private static Wait join(SharedQueue<String> mine, SharedQueue<String> other) throws InterruptedException {
        other.add("task");
        other.take();
        return new Wait(
                mine::join, mine::joinAsync, () -> other.inspect().joiners().total(), other::taskDone);
    }
}
