// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.queue;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.QueueReply;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.core.ApplyContext;
import io.holdfast.statemachine.core.CommandOutcome;
import io.holdfast.statemachine.core.Contents;
import io.holdfast.statemachine.core.SweepProgress;
import io.holdfast.statemachine.rows.QueueItemRow;
import io.holdfast.statemachine.rows.QueueRow;
import io.holdfast.statemachine.rows.QueueRowOrBuilder;
import io.holdfast.statemachine.rows.QueueTicketRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.View;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Delayed items of one queue, while a command is applied. Their rows are ordered by deadline, and then by ticket. The
 * queue has one timer, which fires at the first deadline or earlier.
 *
 * <p>The ticket of a new item is an id that no item gets, so tickets do not repeat after a restore either. The item
 * gets its own id when it is due. The ticket of a returned item is its id, which it keeps.
 */
final class QueueDelays {
    /** Deadlines of delayed items: {@code contents | ticket -> QueueTicketRow}. */
    static final Table<QueueTicketRow> QUEUE_TICKETS =
            Table.withoutValues(78, "QUEUE_TICKETS", QueueTicketRow.parser(), ClusterVersions.DELAYED_ITEMS);

    /** Rows that are read at once. */
    private static final int CHUNK_ROWS = 64;

    private final QueueEditor queue;
    private final ApplyContext context;
    private final QueueRow.Builder row;

    QueueDelays(QueueEditor queue) {
        this.queue = queue;
        this.context = queue.context;
        this.row = queue.row;
    }

    /** Adds values, whose references are counted already, and returns the outcome with their first ticket. */
    CommandOutcome put(List<Value> values, long delayNanos) {
        long first = row.getLastOrder() + 1;
        for (Value value : values) {
            add(nextId(), QueueItemRow.newBuilder().setValue(value).build(), delayNanos);
        }
        row.setUnfinished(row.getUnfinished() + values.size());
        return new CommandOutcome.Done(
                Reply.newBuilder().setQueue(QueueReply.newBuilder().setTicket(first)));
    }

    /** Adds an item that counts as unfinished already. */
    void add(long ticket, QueueItemRow item, long delayNanos) {
        long deadline = context.timers().deadlineIn(delayNanos);
        Key key = QueueTables.QUEUE_DELAYED.key(row.getContents(), deadline, ticket);
        context.rows().insertUnread(QueueTables.QUEUE_DELAYED, key, item); // no two delayed items have one ticket
        context.rows()
                .insertUnread(
                        QUEUE_TICKETS,
                        ticketKey(ticket),
                        QueueTicketRow.newBuilder().setDeadline(deadline).build());
        if (row.getDelayed() == 0 || key.compareTo(Key.of(row.getDelayedFrom())) < 0) {
            row.setDelayedFrom(key.toByteString());
        }
        row.setDelayed(row.getDelayed() + 1);
        if (row.getAlarm() == 0 || deadline < row.getAlarm()) {
            arm(deadline);
        }
    }

    /** Removes a delayed item, and returns whether there was one with that ticket. */
    boolean cancel(long ticket) {
        QueueTicketRow found = ticket <= 0 ? null : context.rows().get(QUEUE_TICKETS, ticketKey(ticket));
        if (found == null) {
            return false;
        }
        Key key = QueueTables.QUEUE_DELAYED.key(row.getContents(), found.getDeadline(), ticket);
        QueueItemRow item = context.rows().require(QueueTables.QUEUE_DELAYED, key);
        remove(new View.Row<>(key, item));
        queue.drop(item);
        return true;
    }

    /** Lets the items that are due enter the queue, as long as there is work left, after the timer has fired. */
    void admitDue() {
        row.clearAlarm();
        boolean begun = false;
        while (row.getDelayed() > 0) {
            for (View.Row<QueueItemRow> next : first(context.rows(), row, begun ? CHUNK_ROWS : 2)) {
                long deadline = next.key().number(1);
                row.setDelayedFrom(next.key().toByteString());
                if (deadline > context.now() || (begun && !context.mayContinue())) {
                    arm(Math.max(deadline, context.now() + 1));
                    return;
                }
                remove(next);
                boolean isReturned = next.row().getDeliveries() > 0;
                queue.enter(isReturned ? next.key().number(2) : nextId(), next.row());
                if (!isReturned && context.rows().version() >= ClusterVersions.ADMITTED_ITEMS) {
                    row.setAdmitted(row.getAdmitted() + 1);
                }
                begun = true;
            }
        }
    }

    /** Returns some of the first delayed items of a queue that has one. */
    static List<View.Row<QueueItemRow>> first(View view, QueueRowOrBuilder queue, int limit) {
        Key end = QueueTables.QUEUE_DELAYED.key(queue.getContents()).afterPrefix();
        List<View.Row<QueueItemRow>> rows =
                view.some(QueueTables.QUEUE_DELAYED, Key.of(queue.getDelayedFrom()), end, limit);
        if (rows.isEmpty()) {
            throw new IllegalStateException("rows of " + queue.getDelayed() + " delayed items are missing");
        }
        return rows;
    }

    private void remove(View.Row<QueueItemRow> item) {
        context.rows().delete(item);
        context.rows().deleteUnread(QUEUE_TICKETS, ticketKey(item.key().number(2)));
        row.setDelayed(row.getDelayed() - 1);
        if (row.getDelayed() == 0) {
            row.clearDelayedFrom();
        }
    }

    /**
     * Leaves the delayed items of a queue to later entries, and disarms its timer. If there are any, the caller gives
     * the queue new contents, or deletes it.
     */
    static void abandon(ApplyContext context, ObjectId object, QueueRow.Builder queue) {
        if (queue.getDelayed() > 0) {
            context.sweeps().add(Contents.QUEUE_DELAYED, queue.getContents(), Key.of(queue.getDelayedFrom()));
        }
        if (queue.getAlarm() != 0) {
            context.timers().disarm(queue.getAlarm(), object, 0);
        }
        queue.clearDelayed().clearDelayedFrom().clearAlarm();
    }

    /** Removes delayed items that no queue has any more, and then their tickets. */
    static SweepProgress sweep(ApplyContext context, long contents, @Nullable Key from, int limit) {
        Key tickets = QUEUE_TICKETS.key(contents);
        return from != null && from.startsWith(tickets)
                ? context.sweeps().remove(QUEUE_TICKETS, contents, from, limit, row -> {})
                : QueueTeardown.sweepItems(context, QueueTables.QUEUE_DELAYED, contents, from, limit)
                        .orThen(tickets);
    }

    private void arm(long deadline) {
        if (row.getAlarm() != 0) {
            context.timers().disarm(row.getAlarm(), queue.object, 0);
        }
        context.timers().arm(deadline, queue.object, 0);
        row.setAlarm(deadline);
    }

    private long nextId() {
        return row.setLastOrder(row.getLastOrder() + 1).getLastOrder();
    }

    private Key ticketKey(long ticket) {
        return QUEUE_TICKETS.key(row.getContents(), ticket);
    }
}
