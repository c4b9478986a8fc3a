// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import static io.holdfast.chaos.workload.PaddedNumbers.LARGE;

import io.holdfast.client.errors.QueueShutDownException;
import io.holdfast.client.queue.QueueOptions;
import io.holdfast.client.queue.SharedQueue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Future;

/** Compares a queue with an {@link ArrayDeque}, and follows items through waits, deliveries and a shutdown. */
final class QueueScript implements Script {

    @Override
    public void run(Trial trial) {

        SharedQueue<Long> queue = trial.create(client -> client.newQueue(trial.values(), QueueOptions.DEFAULT));
        var both = new Comparison<>(trial, queue, new ArrayDeque<Long>(), QueueScript::content);
        both.write(
                "addAll", (q, x, y) -> q.addAll(List.of(y, 1L, 2L, y)), (m, x, y) -> m.addAll(List.of(y, 1L, 2L, y)));
        both.write("remove", (q, x, y) -> q.remove(y), (m, x, y) -> m.remove(y));
        both.read("contains", (q, x, y) -> q.contains(y), (m, x, y) -> m.contains(y));
        Comparison.Call<Queue<Long>> reads = (q, x, y) -> List.of(
                q.size(),
                q.isEmpty(),
                q.peek(),
                q.element(),
                q.toArray()[1],
                q.stream().toList());
        both.read("size, peek and toArray", reads, reads);
        both.write("poll", (q, x, y) -> q.poll(), (m, x, y) -> m.poll());
        both.change("remove by iterator", (q, x, y) -> removeFirst(q), (m, x, y) -> removeFirst(m));
        both.change("clear", (q, x, y) -> q.clear(), (m, x, y) -> m.clear());

        trial.timesOut("join with a timeout", false, () -> queue.join(Trial.SHORT));
        Future<?> joined =
                trial.waits("join", queue::joinAsync, () -> queue.inspect().joiners());
        trial.expect("taskDone", () -> queue.taskDone(1), null, joined::get);
        trial.timesOut("poll with a timeout", null, () -> queue.poll(Trial.SHORT));
        inBulk(trial, queue);
        deliver(trial, queue);
        trial.expect("shutdownNow", queue::shutdownNow, List.of(), () -> content(queue));
        trial.refuses("put after the shutdown", QueueShutDownException.class, () -> queue.put(1L));
    }

    private static void inBulk(Trial trial, SharedQueue<Long> queue) {
        trial.expect("putAll", () -> queue.putAll(List.of(LARGE, 1L)), 2, queue::sizeAsLong);
        trial.commits(queue.step().put(LARGE), 3, queue.step().size());
        trial.expect(
                "ackAll",
                () -> queue.ackAll(queue.receive(1, Trial.LONG)),
                2,
                () -> queue.inspect().unfinished());
        List<Long> drained = new ArrayList<>();
        trial.expect("drainTo", () -> queue.drainTo(drained), List.of(1L, LARGE), () -> drained);
    }

    private static void deliver(Trial trial, SharedQueue<Long> dead) {
        QueueOptions options = QueueOptions.DEFAULT.maxsize(2).maxDeliveries(2, dead);
        SharedQueue<Long> queue = trial.create(client -> client.newQueue(trial.values(), options));
        trial.expect("fill", true, () -> queue.addAll(List.of(1L, 2L)));
        trial.expect("isFull", "true 0", () -> queue.isFull() + " " + queue.remainingCapacity());
        trial.timesOut("offer with a timeout", false, () -> queue.offer(LARGE, Trial.SHORT));
        Future<?> put = trial.waits(
                "put", () -> queue.putAsync(3L), () -> queue.inspect().putters());
        trial.expect("ack", () -> queue.receive().ack(), null, put::get);
        trial.expect("nack", () -> queue.receive().nack(), List.of(2, 3), () -> content(queue));
        trial.expect("last nack", () -> queue.receive().nack(), List.of(2), () -> content(dead));
        trial.expect("shutdown", queue::shutdown, List.of(3), () -> queue.poll(2, Trial.LONG));
        trial.refuses("take after the shutdown", QueueShutDownException.class, queue::take);
    }

    private static List<Long> content(SharedQueue<Long> queue) {
        return new ArrayList<>(queue);
    }

    private static void removeFirst(Queue<Long> queue) {
        Iterator<Long> items = queue.iterator();
        items.next();
        items.remove();
    }
}
