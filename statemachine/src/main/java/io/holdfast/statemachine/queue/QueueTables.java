// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.queue;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.statemachine.rows.QueueConsumerRow;
import io.holdfast.statemachine.rows.QueueItemRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.RowUsage;
import io.holdfast.statemachine.store.RowWeight;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Table.Buffering;

/** Tables with the contents of queues. */
public final class QueueTables {
    /** Part of a queue with its deliveries. */
    private static final int DELIVERIES = RowUsage.CONTENTS + 1;

    private static final RowWeight<QueueItemRow> WEIGHT = RowWeight.of(QueueItemRow::getValue);

    /** Items of queues: {@code contents | order -> QueueItemRow}. */
    public static final Table<QueueItemRow> QUEUE_ITEMS = Table.of(
                    31, "QUEUE_ITEMS", QueueItemRow.parser(), ClusterVersions.FIRST)
            .with(RowUsage.of(8, RowUsage.CONTENTS, QueueTables::usage), WEIGHT, Buffering.FIFO);
    /** Items that a session has received and not acknowledged: {@code contents | session | order -> QueueItemRow}. */
    public static final Table<QueueItemRow> QUEUE_DELIVERIES = Table.of(
                    32, "QUEUE_DELIVERIES", QueueItemRow.parser(), ClusterVersions.FIRST)
            .with(RowUsage.of(9, DELIVERIES, QueueTables::usage), WEIGHT, Buffering.CACHED);
    /** Delayed items of queues: {@code contents | deadline | ticket -> QueueItemRow}. */
    public static final Table<QueueItemRow> QUEUE_DELAYED = Table.of(
                    77, "QUEUE_DELAYED", QueueItemRow.parser(), ClusterVersions.DELAYED_ITEMS)
            .with(RowUsage.of(16, RowUsage.CONTENTS, QueueTables::usage), WEIGHT, Buffering.CACHED);
    /** Sessions that have deliveries: {@code object | session -> QueueConsumerRow}. */
    public static final Table<QueueConsumerRow> QUEUE_CONSUMERS =
            Table.withoutValues(33, "QUEUE_CONSUMERS", QueueConsumerRow.parser(), ClusterVersions.FIRST);

    private QueueTables() {}

    private static long usage(Key key, QueueItemRow item) {
        return RowUsage.element(item.getValue());
    }
}
