// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.queue;

import static io.holdfast.statemachine.world.Violation.unless;

import io.holdfast.statemachine.rows.QueueRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.View;
import io.holdfast.statemachine.world.Invariant;
import io.holdfast.statemachine.world.WorldModel;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Model of the delayed items of a queue, and of its timer. */
final class DelayModel {
    /** Delayed item; {@code isReturned} if it keeps its ticket as its id. */
    record Delayed(long ticket, long deadline, QueueState.Item item, boolean isReturned) {}

    private final QueueState queue;
    private final Map<Long, Delayed> byTicket = new TreeMap<>();
    /** Time of the timer; 0 if it is not armed. */
    private long alarm;

    DelayModel(QueueState queue) {
        this.queue = queue;
    }

    int size() {
        return byTicket.size();
    }

    boolean isDueSoon(WorldModel world) {
        return alarm != 0 && alarm < world.now() + 100;
    }

    /** Returns the items in the order in which they enter the queue. */
    List<Delayed> inOrder() {
        return byTicket.values().stream()
                .sorted(Comparator.comparingLong(Delayed::deadline))
                .toList();
    }

    List<Long> references() {
        return inOrder().stream()
                .flatMap(each -> QueueState.references(each.item().value()).stream())
                .toList();
    }

    void add(WorldModel world, long ticket, QueueState.Item item, long delay, boolean isReturned) {
        long most = Long.MAX_VALUE - 1;
        long deadline = delay < 0 || delay > most - world.now() ? most : world.now() + delay;
        byTicket.put(ticket, new Delayed(ticket, deadline, item, isReturned));
        if (alarm == 0 || deadline < alarm) {
            arm(world, deadline);
        }
    }

    QueueState.@Nullable Item cancel(long ticket) {
        Delayed removed = byTicket.remove(ticket);
        return removed == null ? null : removed.item();
    }

    void clear(WorldModel world) {
        byTicket.clear();
        arm(world, 0);
    }

    /** Lets due items enter: the first one, and the others as far as the kernel had work for them. */
    void onTimer(WorldModel world) {
        alarm = 0;
        boolean isFirst = true;
        for (Delayed next : inOrder()) {
            if (next.deadline() > world.now() || (!isFirst && world.remains(key(next)))) {
                arm(world, Math.max(next.deadline(), world.now() + 1));
                return;
            }
            byTicket.remove(next.ticket());
            queue.items.put(next.isReturned() ? next.ticket() : ++queue.last, next.item());
            isFirst = false;
        }
    }

    private Key key(Delayed item) {
        return QueueTables.QUEUE_DELAYED.key(queue.contents, item.deadline(), item.ticket());
    }

    private void arm(WorldModel world, long deadline) {
        if (alarm != 0) {
            world.disarm(alarm, queue);
        }
        alarm = deadline;
        if (deadline != 0) {
            world.arm(deadline, queue);
        }
    }

    /** Compares the rows with the model. */
    void check(View view, QueueRow row) {
        List<Delayed> stored = view
                .scan(QueueTables.QUEUE_DELAYED, QueueTables.QUEUE_DELAYED.key(row.getContents()), Integer.MAX_VALUE)
                .stream()
                .map(each -> new Delayed(
                        each.key().number(2),
                        each.key().number(1),
                        new QueueState.Item(each.row().getValue(), each.row().getDeliveries()),
                        each.row().getDeliveries() > 0))
                .toList();
        unless(stored.equals(inOrder()), Invariant.SEMANTICS, "queue %s delays %s, not %s", queue.id, stored, byTicket);
        Map<Long, Long> tickets = new TreeMap<>();
        view.scan(QueueDelays.QUEUE_TICKETS, QueueDelays.QUEUE_TICKETS.key(row.getContents()), Integer.MAX_VALUE)
                .forEach(each -> tickets.put(each.key().number(1), each.row().getDeadline()));
        unless(
                row.getDelayed() == size()
                        && tickets.equals(
                                stored.stream().collect(Collectors.toMap(Delayed::ticket, Delayed::deadline))),
                Invariant.CONSISTENT_ROWS,
                "queue %s: %s has the tickets %s for %s",
                queue.id,
                row,
                tickets,
                stored);
        unless(
                row.getAlarm() == alarm,
                Invariant.TIMERS,
                "queue %s: %s, but its timer is due at %s",
                queue.id,
                row,
                alarm);
    }
}
