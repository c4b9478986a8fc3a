// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.queue;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.QueueItem;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.statemachine.core.CommandOutcome;
import io.holdfast.statemachine.core.WeightLimit;
import io.holdfast.statemachine.rows.QueueConsumerRow;
import io.holdfast.statemachine.rows.QueueItemRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.View;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Deliveries of one queue, while a command is applied: items that sessions have received and not acknowledged. */
final class QueueDeliveries {
    /** Rows that are read at once when the deliveries of a session are put back. */
    private static final int CHUNK_ROWS = 64;

    /** Limit of the deliveries of a session before {@link ClusterVersions#MORE_DELIVERIES}. */
    private static final int EARLIER_LIMIT = 4_000;

    private final QueueEditor queue;
    private long added;
    private long addedHead;
    private long addedBytes;

    QueueDeliveries(QueueEditor queue) {
        this.queue = queue;
    }

    /** Returns how many more deliveries the session may have. */
    long remainingFor(SessionId session) {
        QueueConsumerRow consumer = find(session);
        if (consumer == null) {
            return limit();
        }
        return consumer.getBytes() < Limits.DELIVERY_BYTES_PER_SESSION ? limit() - consumer.getCount() : 0;
    }

    private int limit() {
        return queue.context.isOfFirstRelease() || queue.context.version() >= ClusterVersions.MORE_DELIVERIES
                ? Limits.DELIVERIES_PER_SESSION
                : EARLIER_LIMIT;
    }

    CommandOutcome exhausted() {
        return CommandOutcome.exhausted(
                "deliveries-per-session",
                "The session has reached the limit of " + limit() + " deliveries, or of "
                        + Limits.DELIVERY_BYTES_PER_SESSION
                        + " bytes of deliveries, of this queue. Acknowledge some first.");
    }

    /** Adds a delivery. {@link #settle} then writes the row of the session, once for all added deliveries. */
    void add(SessionId session, long order, QueueItemRow item) {
        queue.context
                .rows()
                .insertUnread(QueueTables.QUEUE_DELIVERIES, key(session, order), item); // the item was in QUEUE_ITEMS
        queue.row.setDelivered(queue.row.getDelivered() + 1);
        addedHead = added == 0 ? order : Math.min(addedHead, order);
        added++;
        addedBytes += item.getSerializedSize();
    }

    /** Writes the row of the session after deliveries were added. */
    void settle(SessionId session) {
        if (added == 0) {
            return;
        }
        QueueConsumerRow consumer = find(session);
        if (consumer == null) {
            queue.context.sessions().addHolding(session, queue.object);
            queue.row.setConsumers(queue.row.getConsumers() + 1);
            consumer = QueueConsumerRow.newBuilder().setHead(addedHead).build();
        }
        write(
                session,
                consumer.toBuilder()
                        .setCount(consumer.getCount() + added)
                        .setHead(Math.min(consumer.getHead(), addedHead))
                        .setBytes(consumer.getBytes() + addedBytes));
        added = 0;
        addedBytes = 0;
    }

    /** Returns why one command cannot change these deliveries of the session; null if it can. */
    @Nullable
    CommandOutcome refusal(SessionId session, List<Long> orders) {
        if (orders.isEmpty() || orders.size() > Limits.BULK_VALUES) {
            return CommandOutcome.refused(
                    RefusalCode.INVALID_ARGUMENT,
                    "A command can name 1 to " + Limits.BULK_VALUES + " deliveries, not " + orders.size() + ".");
        }
        TreeSet<Long> seen = new TreeSet<>();
        WeightLimit weight = new WeightLimit(queue.context);
        for (long order : orders) {
            QueueItemRow item = order > 0 && seen.add(order)
                    ? queue.context.rows().get(QueueTables.QUEUE_DELIVERIES, key(session, order))
                    : null;
            if (item == null) {
                return CommandOutcome.refused(
                        RefusalCode.NOT_HELD,
                        "The session does not have delivery " + Long.toUnsignedString(order)
                                + ", or the command names it twice. No delivery was changed.");
            }
            CommandOutcome tooHeavy = weight.add(item.getValue());
            if (tooHeavy != null) {
                return tooHeavy;
            }
        }
        return null;
    }

    /** Finishes the items: they belong to the session for good. */
    void acknowledge(SessionId session, List<Long> orders) {
        for (QueueItemRow item : remove(session, orders)) {
            queue.handOver(item.getValue(), session);
            queue.finish(1);
        }
    }

    /** Puts the items back after a delay; 0 for none. */
    void giveBack(SessionId session, List<Long> orders, long delayNanos) {
        queue.returnedBy(session);
        List<QueueItemRow> items = remove(session, orders);
        for (int i = 0; i < items.size(); i++) {
            queue.putBack(orders.get(i), items.get(i), delayNanos);
        }
    }

    /**
     * Puts items back whose outcome the client has not acknowledged, as far as the session still has them. These
     * deliveries do not count for the limit of deliveries.
     */
    void takeBack(SessionId session, List<QueueItem> items) {
        List<Long> orders = new ArrayList<>();
        for (QueueItem item : items) {
            QueueItemRow row = queue.context.rows().get(QueueTables.QUEUE_DELIVERIES, key(session, item.getId()));
            if (row != null && row.getDeliveries() == item.getDeliveries()) {
                orders.add(item.getId());
            }
        }
        List<QueueItemRow> rows = orders.isEmpty() ? List.of() : remove(session, orders);
        for (int i = 0; i < rows.size(); i++) {
            QueueItemRow row = rows.get(i);
            queue.putBack(
                    orders.get(i),
                    row.toBuilder().setDeliveries(row.getDeliveries() - 1).build());
        }
    }

    /**
     * Puts all deliveries of an ending session back, as long as there is work left, and returns whether none is left.
     */
    boolean giveBackAll(SessionId session) {
        QueueConsumerRow consumer = queue.context.rows().require(QueueTables.QUEUE_CONSUMERS, consumerKey(session));
        Key end = QueueTables.QUEUE_DELIVERIES
                .key(queue.row.getDeliveries(), session.value())
                .afterPrefix();
        long head = consumer.getHead();
        long left = consumer.getCount();
        long bytes = consumer.getBytes();
        while (left > 0) {
            List<View.Row<QueueItemRow>> rows =
                    queue.context.rows().some(QueueTables.QUEUE_DELIVERIES, key(session, head), end, CHUNK_ROWS);
            if (rows.isEmpty()) {
                throw new IllegalStateException(
                        "rows of " + left + " deliveries of " + queue.object + " to " + session + " are missing");
            }
            for (View.Row<QueueItemRow> row : rows) {
                queue.context.rows().delete(row);
                head = row.key().number(2) + 1;
                queue.row.setDelivered(queue.row.getDelivered() - 1);
                queue.putBack(row.key().number(2), row.row());
                left--;
                bytes -= row.row().getSerializedSize();
                if (left > 0 && !queue.context.mayContinue()) {
                    write(
                            session,
                            consumer.toBuilder().setCount(left).setHead(head).setBytes(Math.max(0, bytes)));
                    return false;
                }
            }
        }
        queue.row.setConsumers(queue.row.getConsumers() - 1);
        queue.context.rows().delete(QueueTables.QUEUE_CONSUMERS, consumerKey(session));
        return true;
    }

    /**
     * Removes deliveries of the session, and writes its row once for all of them, as each write costs a search for the
     * head.
     */
    private List<QueueItemRow> remove(SessionId session, List<Long> orders) {
        QueueConsumerRow consumer = queue.context.rows().require(QueueTables.QUEUE_CONSUMERS, consumerKey(session));
        List<QueueItemRow> removed = new ArrayList<>(orders.size());
        long bytes = 0;
        boolean isHeadRemoved = false;
        for (long order : orders) {
            Key key = key(session, order);
            QueueItemRow item = queue.context.rows().require(QueueTables.QUEUE_DELIVERIES, key);
            queue.context.rows().delete(new View.Row<>(key, item));
            removed.add(item);
            bytes += item.getSerializedSize();
            isHeadRemoved |= order == consumer.getHead();
        }
        queue.row.setDelivered(queue.row.getDelivered() - removed.size());
        long left = consumer.getCount() - removed.size();
        if (left == 0) {
            queue.context.rows().delete(QueueTables.QUEUE_CONSUMERS, consumerKey(session));
            queue.row.setConsumers(queue.row.getConsumers() - 1);
            queue.context.sessions().removeHolding(session, queue.object);
        } else {
            write(
                    session,
                    consumer.toBuilder()
                            .setCount(left)
                            .setHead(isHeadRemoved ? firstAfter(session, consumer.getHead()) : consumer.getHead())
                            .setBytes(Math.max(0, consumer.getBytes() - bytes)));
        }
        return removed;
    }

    private long firstAfter(SessionId session, long order) {
        Key end = QueueTables.QUEUE_DELIVERIES
                .key(queue.row.getDeliveries(), session.value())
                .afterPrefix();
        return queue.context
                .rows()
                .scan(QueueTables.QUEUE_DELIVERIES, key(session, order), end, 1)
                .get(0)
                .key()
                .number(2);
    }

    private @Nullable QueueConsumerRow find(SessionId session) {
        return queue.context.rows().get(QueueTables.QUEUE_CONSUMERS, consumerKey(session));
    }

    private void write(SessionId session, QueueConsumerRow.Builder consumer) {
        queue.context.rows().upsert(QueueTables.QUEUE_CONSUMERS, consumerKey(session), consumer.build());
    }

    private Key key(SessionId session, long order) {
        return QueueTables.QUEUE_DELIVERIES.key(queue.row.getDeliveries(), session.value(), order);
    }

    private Key consumerKey(SessionId session) {
        return QueueTables.QUEUE_CONSUMERS.key(queue.object.value(), session.value());
    }
}
