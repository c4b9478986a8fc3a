// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.queue;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.QueueInspection.State;
import io.holdfast.protocol.v1.Reference;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.core.ApplyContext;
import io.holdfast.statemachine.core.Contents;
import io.holdfast.statemachine.core.SweepProgress;
import io.holdfast.statemachine.rows.QueueConsumerRow;
import io.holdfast.statemachine.rows.QueueItemRow;
import io.holdfast.statemachine.rows.QueueRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Removes a queue, or all its contents. Later entries release the references, including the one to the dead-letter
 * queue. Otherwise one command could delete a long chain of queues.
 */
final class QueueTeardown {
    private final ApplyContext context;
    private final ObjectId object;
    private final QueueRow queue;
    private long lastOrder;

    private QueueTeardown(ApplyContext context, ObjectId object) {
        this.context = context;
        this.object = object;
        this.queue = context.rows().require(Tables.QUEUES, QueueEditor.key(object));
        this.lastOrder = queue.getLastOrder();
    }

    /** Keeps the ids of the queue's items from the next queue with its name. */
    static void reserveIds(ApplyContext context, ObjectId object) {
        if (context.version() >= ClusterVersions.UNIQUE_ITEM_IDS) {
            context.useItemId(new QueueTeardown(context, object).lastOrder);
        }
    }

    /** Removes the queue with its contents, and returns whether it may have waiters. */
    static boolean destroy(ApplyContext context, ObjectId object) {
        QueueTeardown end = new QueueTeardown(context, object);
        end.consumers();
        if (end.queue.getDeadLetter() != 0) {
            end.addReference(Value.newBuilder()
                    .setReference(Reference.newBuilder().setObject(end.queue.getDeadLetter()))
                    .build());
        }
        end.items();
        QueueDelays.abandon(context, object, end.queue.toBuilder());
        context.rows().delete(Tables.QUEUES, QueueEditor.key(object));
        QueueRow queue = end.queue;
        return queue.getGetters().getLength()
                        + queue.getPutters().getLength()
                        + queue.getJoiners().getLength()
                > 0;
    }

    /** Removes the contents of an unreachable queue, and refuses its waiters. The queue itself is deleted later. */
    static void releaseContents(ApplyContext context, ObjectId object) {
        QueueTeardown end = new QueueTeardown(context, object);
        end.consumers();
        end.items();
        QueueRow.Builder undelayed = end.queue.toBuilder();
        QueueDelays.abandon(context, object, undelayed);
        QueueRow empty = undelayed
                .setContents(context.revision())
                .setDeliveries(context.revision())
                .clearSize()
                .clearDelivered()
                .clearConsumers()
                .clearUnfinished()
                .setState(State.CLOSED)
                .setCondemned(true)
                .build();
        context.write(Tables.QUEUES, object, empty);
        QueueEditor.require(context, object).settle();
    }

    private void consumers() {
        List<View.Row<QueueConsumerRow>> consumers = queue.getConsumers() == 0
                ? List.of()
                : context.rows().scan(QueueTables.QUEUE_CONSUMERS, QueueTables.QUEUE_CONSUMERS.key(object.value()), 1);
        if (!consumers.isEmpty()) {
            context.sweeps().add(Contents.QUEUE_CONSUMERS, object.value());
            View.Row<QueueConsumerRow> first = consumers.get(0);
            Key from = QueueTables.QUEUE_DELIVERIES.key(
                    queue.getDeliveries(), first.key().number(1), first.row().getHead());
            context.sweeps().add(Contents.QUEUE_DELIVERIES, queue.getDeliveries(), from);
        }
    }

    private void items() {
        if (lastOrder > queue.getLastOrder() || queue.getSize() > 0) {
            long first = queue.getSize() > 0 ? queue.getHead() : queue.getLastOrder() + 1;
            context.sweeps().add(Contents.QUEUE, queue.getContents(), itemKey(first));
        }
    }

    /** Removes rows of items or deliveries, and releases their references. */
    static SweepProgress sweepItems(
            ApplyContext context, Table<QueueItemRow> table, long number, @Nullable Key from, int limit) {
        return context.sweeps()
                .remove(table, number, from, limit, row -> context.references().releaseAll(row.getValue()));
    }

    /** Adds one more item with that value, so that the sweep releases its reference. */
    private void addReference(Value value) {
        context.rows()
                .insert(
                        QueueTables.QUEUE_ITEMS,
                        itemKey(++lastOrder),
                        QueueItemRow.newBuilder().setValue(value).build());
    }

    private Key itemKey(long order) {
        return QueueTables.QUEUE_ITEMS.key(queue.getContents(), order);
    }
}
