// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.list;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.statemachine.rows.ListNodeRow;
import io.holdfast.statemachine.rows.ListRow;
import io.holdfast.statemachine.store.RowUsage;
import io.holdfast.statemachine.store.RowWeight;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Table.Buffering;

/** Tables with the contents of lists. */
public final class ListTables {
    /** Lists: {@code object -> ListRow}. */
    public static final Table<ListRow> LISTS = Table.of(34, "LISTS", ListRow.parser(), ClusterVersions.FIRST)
            .with(RowUsage.of(10, RowUsage.OWN, (key, row) -> usage(row)), RowWeight.flat(), Buffering.CACHED);
    /** Nodes of the trees of lists; node 0 is the root: {@code contents | node -> ListNodeRow}. */
    public static final Table<ListNodeRow> LIST_NODES = Table.of(
                    35, "LIST_NODES", ListNodeRow.parser(), ClusterVersions.FIRST)
            .with(RowUsage.none(), RowWeight.ofAll(ListNodeRow::getElementsList), Buffering.CACHED);

    private ListTables() {}

    /** Returns the usage of the elements of a list, in bytes. */
    static long usage(ListRow list) {
        return list.getBytes() + RowUsage.ELEMENT_BYTES * list.getSize();
    }
}
