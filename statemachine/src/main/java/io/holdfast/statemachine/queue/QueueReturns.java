// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.queue;

import io.holdfast.protocol.v1.QueueInspection.State;
import io.holdfast.protocol.v1.QueueItem;
import io.holdfast.protocol.v1.QueuePut;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.statemachine.core.CommandOutcome;
import io.holdfast.statemachine.rows.QueueConsumerRow;
import io.holdfast.statemachine.rows.QueueItemRow;
import io.holdfast.statemachine.rows.QueueRow;
import io.holdfast.statemachine.store.View;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Returns items that a client has taken for good, and that its caller has not accepted, to their positions.
 *
 * <p>The queue has no record of such items, so the client names their ids. An item whose id is in use gets a new one.
 * The ids of items in transit cannot be looked up, so these items get the same check when they come back.
 */
final class QueueReturns {
    /** Most consumers whose deliveries are searched. With more, each id counts as used. */
    private static final int MAX_CONSUMERS = 4_000;

    private final QueueEditor queue;
    private final QueueRow.Builder row;
    private final View rows;
    private @Nullable List<View.Row<QueueConsumerRow>> consumers;
    /** Remaining checks of a consumer. After the last one, each id counts as used. */
    private int checks = 20_000;

    QueueReturns(QueueEditor queue) {
        this.queue = queue;
        this.row = queue.row;
        this.rows = queue.context.rows();
    }

    /** Returns whether a put returns items. */
    static boolean areIn(QueuePut put) {
        return put.getReturnedIdsCount() > 0 || put.getReturnedDeliveriesCount() > 0;
    }

    /** Returns why the items of a put cannot return; null if they can. */
    @Nullable
    CommandOutcome refusal(QueuePut put) {
        int count = put.getValuesCount();
        if (put.getReturnedIdsCount() != count
                || put.getReturnedDeliveriesCount() != count
                || put.getDelayNanos() != 0) {
            return CommandOutcome.malformed("each returned value needs one id, one count of deliveries, and no delay");
        }
        TreeSet<Long> ids = new TreeSet<>(put.getReturnedIdsList());
        if (ids.size() != count || ids.first() < 1 || ids.last() > row.getLastOrder()) {
            return CommandOutcome.malformed("a returned id is repeated, or no item has had it");
        }
        if (put.getReturnedDeliveriesList().stream().anyMatch(each -> each < 0 || each > Integer.MAX_VALUE / 2)) {
            return CommandOutcome.malformed("a count of deliveries is out of range");
        }
        long taken = row.getUnfinished() - row.getSize() - row.getDelayed() - row.getDelivered() - row.getInTransit();
        return count <= taken
                ? null
                : CommandOutcome.refused(
                        RefusalCode.OVER_RELEASE,
                        "The command returns " + count + " items, but only " + Math.max(0, taken)
                                + " taken items are unfinished. No item has returned.");
    }

    /** Adds the items of a put, which count as unfinished already. */
    CommandOutcome restore(QueuePut put) {
        if (row.getState() == State.CLOSED) {
            queue.finish(put.getValuesCount());
            return CommandOutcome.acknowledged();
        }
        for (int i = 0; i < put.getValuesCount(); i++) {
            row.setReturnedTo(Math.max(row.getReturnedTo(), put.getReturnedIds(i)));
            QueueItemRow item = QueueItemRow.newBuilder()
                    .setValue(put.getValues(i))
                    .setDeliveries(put.getReturnedDeliveries(i))
                    .build();
            queue.retain(item.getValue());
            queue.enter(freeId(put.getReturnedIds(i)), item);
        }
        return CommandOutcome.acknowledged();
    }

    /** Returns items that were in transit, each with an id that no other item has. */
    List<QueueItem> withFreeIds(List<QueueItem> items) {
        List<QueueItem> free = new ArrayList<>(items.size());
        for (QueueItem item : items) {
            free.add(item.toBuilder().setId(freeId(item.getId())).build());
        }
        return free;
    }

    private long freeId(long id) {
        if (id > row.getReturnedTo() || !isUsed(id)) {
            return id;
        }
        return row.setLastOrder(row.getLastOrder() + 1).getLastOrder();
    }

    private boolean isUsed(long id) {
        return rows.get(QueueTables.QUEUE_ITEMS, QueueTables.QUEUE_ITEMS.key(row.getContents(), id)) != null
                || rows.get(QueueDelays.QUEUE_TICKETS, QueueDelays.QUEUE_TICKETS.key(row.getContents(), id)) != null
                || row.getConsumers() > MAX_CONSUMERS
                || (row.getConsumers() > 0 && isDelivered(id));
    }

    private boolean isDelivered(long id) {
        if (consumers == null) {
            consumers = rows.scan(
                    QueueTables.QUEUE_CONSUMERS, QueueTables.QUEUE_CONSUMERS.key(queue.object.value()), MAX_CONSUMERS);
        }
        for (View.Row<QueueConsumerRow> consumer : consumers) {
            long session = consumer.key().number(1);
            if (--checks < 0
                    || rows.get(
                                    QueueTables.QUEUE_DELIVERIES,
                                    QueueTables.QUEUE_DELIVERIES.key(row.getDeliveries(), session, id))
                            != null) {
                return true;
            }
        }
        return false;
    }
}
