// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.queue;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.core.ReferencePage;
import io.holdfast.statemachine.rows.QueueRow;
import io.holdfast.statemachine.rows.WaiterRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import io.holdfast.statemachine.values.ValueRules;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * References of a queue, in the order of its tables: values of parked put commands, items, deliveries, delayed items.
 * Items move in the same direction, so the garbage collector misses none. An item that is put back or is due is
 * reported to it ({@link QueueEditor#enter}).
 */
final class QueueReferences {
    private QueueReferences() {}

    static ReferencePage trace(View view, ObjectId object, @Nullable Key from, int limit) {
        QueueRow queue = view.require(Tables.QUEUES, QueueEditor.key(object));
        if (from == null) {
            Key waiters = Tables.WAITERS.key(object.value());
            return queue.getDeadLetter() == 0
                    ? trace(view, object, waiters, limit)
                    : new ReferencePage(List.of(new ObjectId(queue.getDeadLetter())), 0, waiters);
        }
        if (from.compareTo(Tables.WAITERS.key().afterPrefix()) < 0) {
            Key waiters = Tables.WAITERS.key(object.value());
            ReferencePage page =
                    ReferencePage.of(view, Tables.WAITERS, waiters, from, limit, QueueReferences::references);
            return page.orThen(QueueTables.QUEUE_ITEMS.key(queue.getContents(), queue.getHead()));
        }
        if (from.compareTo(QueueTables.QUEUE_ITEMS.key().afterPrefix()) < 0) {
            Key items = QueueTables.QUEUE_ITEMS.key(queue.getContents());
            ReferencePage page = ReferencePage.of(
                    view, QueueTables.QUEUE_ITEMS, items, from, limit, row -> ValueRules.references(row.getValue()));
            return page.orThen(QueueTables.QUEUE_DELIVERIES.key(queue.getDeliveries()));
        }
        Key delayed = QueueTables.QUEUE_DELAYED.key(queue.getContents());
        if (from.startsWith(QueueTables.QUEUE_DELAYED.key())) {
            return ReferencePage.of(
                    view,
                    QueueTables.QUEUE_DELAYED,
                    delayed,
                    from,
                    limit,
                    row -> ValueRules.references(row.getValue()));
        }
        Key deliveries = QueueTables.QUEUE_DELIVERIES.key(queue.getDeliveries());
        ReferencePage page = ReferencePage.of(
                view,
                QueueTables.QUEUE_DELIVERIES,
                deliveries,
                from,
                limit,
                row -> ValueRules.references(row.getValue()));
        return queue.getDelayed() == 0 ? page : page.orThen(delayed);
    }

    private static List<ObjectId> references(WaiterRow waiter) {
        List<ObjectId> references = new ArrayList<>();
        for (Value value : waiter.getQueue().getPut().getValuesList()) {
            references.addAll(ValueRules.references(value));
        }
        return references;
    }
}
