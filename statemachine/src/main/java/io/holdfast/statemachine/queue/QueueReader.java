// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.queue;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.QueueFound;
import io.holdfast.protocol.v1.QueueItem;
import io.holdfast.protocol.v1.QueueItems;
import io.holdfast.protocol.v1.QueueWithheld;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.rows.QueueItemRow;
import io.holdfast.statemachine.rows.QueueRow;
import io.holdfast.statemachine.store.BufferedStore;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Rows;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.View;
import io.holdfast.statemachine.values.ValueRules;
import io.holdfast.statemachine.values.ValueWeight;
import java.util.List;
import java.util.function.Predicate;

/** Reads the items of a queue in pages. */
final class QueueReader {
    /** Rows that are read at once while a page is filled. */
    private static final int CHUNK_ROWS = 100;

    /** Size above which the first items have probably reached RocksDB, where a scan is faster than single reads. */
    private static final int SHORT_QUEUE = BufferedStore.KEPT_ITEMS;

    private QueueReader() {}

    /** Returns the same as {@link #from} for the head. */
    static List<View.Row<QueueItemRow>> first(Rows rows, QueueRow.Builder queue, int limit) {
        long size = queue.getSize();
        return (size <= SHORT_QUEUE && size == queue.getLastOrder() - queue.getHead() + 1)
                ? rows.consecutive(
                        QueueTables.QUEUE_ITEMS, queue.getContents(), queue.getHead(), (int) Math.min(limit, size))
                : from(rows, queue.build(), queue.getHead(), limit);
    }

    /** Returns some of the first items, from that order on; an empty list if there are none. */
    static List<View.Row<QueueItemRow>> from(View view, QueueRow queue, long order, int limit) {
        Key from = QueueTables.QUEUE_ITEMS.key(queue.getContents(), Math.max(order, queue.getHead()));
        Key end = QueueTables.QUEUE_ITEMS.key(queue.getContents()).afterPrefix();
        return view.some(QueueTables.QUEUE_ITEMS, from, end, limit);
    }

    /** Receives items. */
    private interface Visitor {
        /** Handles an item, and returns whether to continue. */
        boolean visit(long order, QueueItemRow row);
    }

    /**
     * Passes the items behind that order to the visitor, until the page is full or the visitor stops.
     *
     * @return the order to continue behind; 0 if no item is left
     */
    private static long read(View view, QueueRow queue, long after, int limit, Visitor visitor) {
        long last = after;
        long bytes = 0;
        boolean isWeighed = view.version() >= ClusterVersions.VALUE_WEIGHTS; // commands search too
        for (int left = limit; left > 0; ) {
            int wanted = Math.min(CHUNK_ROWS, left);
            List<View.Row<QueueItemRow>> rows = from(view, queue, last + 1, wanted);
            for (View.Row<QueueItemRow> row : rows) {
                last = row.key().number(1);
                bytes += isWeighed
                        ? ValueWeight.read(row.row().getValue())
                        : row.row().getSerializedSize();
                if (!visitor.visit(last, row.row()) || bytes >= Limits.PAGE_BYTES) {
                    return last;
                }
            }
            if (rows.isEmpty()) {
                return 0;
            }
            left -= rows.size();
        }
        return last;
    }

    static QueueItems page(View view, QueueRow queue, long after, int limit) {
        QueueItems.Builder page = QueueItems.newBuilder();
        long next = read(view, queue, after, limit, (order, row) -> {
            page.addItems(
                    QueueItem.newBuilder().setId(order).setValue(row.getValue()).setDeliveries(row.getDeliveries()));
            return true;
        });
        return page.setNext(next).build();
    }

    /** Returns some deliveries or delayed items behind a key. The keys of deliveries are the lower ones. */
    static QueueWithheld withheld(ReadContext context, QueueRow queue, ByteString after, int limit) {
        List<View.Row<QueueItemRow>> rows =
                behind(context.view(), QueueTables.QUEUE_DELIVERIES, queue.getDeliveries(), after, limit);
        boolean isDelayed = rows.isEmpty() && queue.getDelayed() > 0;
        if (isDelayed) {
            rows = behind(context.view(), QueueTables.QUEUE_DELAYED, queue.getContents(), after, limit);
        }
        QueueWithheld.Builder page = QueueWithheld.newBuilder();
        for (View.Row<QueueItemRow> row : rows) {
            page.addValues(row.row().getValue())
                    .addDelayNanos(isDelayed ? Math.max(1, row.key().number(1) - context.now()) : 0)
                    .setNext(row.key().toByteString());
        }
        return page.build();
    }

    private static List<View.Row<QueueItemRow>> behind(
            View view, Table<QueueItemRow> table, long contents, ByteString after, int limit) {
        Key own = table.key(contents);
        Key next = Key.of(after).next();
        Key from = next.compareTo(own) < 0 ? own : next; // a client may send the key of another queue
        return from.startsWith(own) ? view.some(table, from, own.afterPrefix(), limit) : List.of();
    }

    /** Searches at most {@code limit} items behind that order for the first item that is equal to the value. */
    static QueueFound find(View view, QueueRow queue, Value value, long after, int limit) {
        QueueFound.Builder found = QueueFound.newBuilder();
        Predicate<Value> wanted = ValueRules.equalTo(value);
        long next = read(view, queue, after, limit, (order, row) -> {
            if (wanted.test(row.getValue())) {
                found.setId(order);
            }
            return found.getId() == 0;
        });
        return found.setNext(found.getId() == 0 ? next : 0).build();
    }
}
