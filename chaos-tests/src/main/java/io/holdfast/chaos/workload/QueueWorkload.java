// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.errors.QueueShutDownException;
import io.holdfast.client.queue.Delivery;
import io.holdfast.client.queue.QueueOptions;
import io.holdfast.client.queue.SharedQueue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Moves items through two bounded queues. Consumers take the items of one, and acknowledge those of the other. */
final class QueueWorkload implements Workload {

    static final long BOUND = 6;
    static final String TAKES = "takes";
    static final String DELIVERIES = "deliveries";

    /** Duration of the phases in which the queues fill and drain in turn. */
    private static final long PHASE_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final OpenObjects<SharedQueue<Long>> queues =
            new OpenObjects<>((client, name) -> client.queue(name, Long.class, QueueOptions.DEFAULT.maxsize(BOUND)));

    @Override
    public String description() {
        return "Puts, takes, receives, acknowledges and returns items of bounded queues, and joins them.";
    }

    @Override
    public List<String> essentialCalls() {
        return List.of("put", "take", "ack", "size");
    }

    @Override
    public void step(Worker worker) {
        boolean acknowledges = worker.oneIn(2);
        Recorded<SharedQueue<Long>> queue = queues.get(worker, acknowledges ? DELIVERIES : TAKES);
        boolean isFilling = System.nanoTime() / PHASE_NANOS % 2 == 0;
        if (worker.choose(10) < (isFilling ? 7 : 3)) {
            long item = worker.program().unique();
            queue.succeeds("put", object -> worker.interruptibly(() -> object.offer(item, worker.timeout())), item);
        } else if (acknowledges) {
            receive(worker, queue);
        } else {
            queue.attempt(
                    "take", object -> worker.interruptibly(() -> Optional.ofNullable(object.poll(worker.timeout()))));
        }
        if (worker.oneIn(10)) {
            queue.call("size", SharedQueue::size, BOUND);
        } else if (acknowledges && worker.oneIn(10)) {
            queue.succeeds("join", object -> object.join(worker.timeout()));
        } else if (worker.oneIn(10)) {
            relay(queues.get(worker, worker.recorder().worker()));
        }
    }

    /** Waits at a queue that no other worker uses, so that a lost wake-up does not look like a timeout. */
    private static void relay(Recorded<SharedQueue<Long>> queue) {
        Future<?> woken = queue.object().takeAsync();
        try {
            queue.run("relay", object -> object.offer(0L));
        } catch (CallFailedException e) {
            woken.cancel(false); // it would take the item of the next relay
            throw e;
        }
        queue.run("wake-up", object -> EventWorkload.confirm(woken, object));
    }

    private static void receive(Worker worker, Recorded<SharedQueue<Long>> queue) {
        Optional<Delivery<Long>> received = queue.attempt(
                "receive", object -> worker.interruptibly(() -> Optional.ofNullable(object.receive(worker.timeout()))));
        received.ifPresent(delivery -> {
            worker.hold();
            if (worker.oneIn(8)) {
                queue.run("nack", object -> delivery.nack(), delivery.value());
            } else {
                queue.run("ack", object -> delivery.ack(), delivery.value());
            }
        });
    }

    @Override
    public void audit(Worker worker) {
        queues.get(worker, TAKES).call("drain", QueueWorkload::drain);
        queues.get(worker, DELIVERIES).call("drain", QueueWorkload::drain);
    }

    /** Takes all items. After a shutdown, a take waits as long as an item may return from another session. */
    static List<Long> drain(SharedQueue<Long> queue) throws InterruptedException {
        List<Long> items = new ArrayList<>();
        queue.shutdown();
        try {
            while (true) {
                items.add(queue.take());
            }
        } catch (QueueShutDownException e) {
            return items;
        }
    }
}
