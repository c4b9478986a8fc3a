// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.array;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.statemachine.rows.ArrayChunkRow;
import io.holdfast.statemachine.rows.ArrayRow;
import io.holdfast.statemachine.store.RowUsage;
import io.holdfast.statemachine.store.RowWeight;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Table.Buffering;

/** Tables with the contents of arrays. */
public final class ArrayTables {
    /** Cells of the first chunk of an array. They count from its creation, so a short array never grows. */
    private static final int FIRST_CELLS = 1_024;

    /** Arrays: {@code object -> ArrayRow}. */
    public static final Table<ArrayRow> ARRAYS = Table.of(38, "ARRAYS", ArrayRow.parser(), ClusterVersions.FIRST)
            .with(
                    RowUsage.of(13, RowUsage.OWN, (key, row) -> Long.BYTES * Math.min(row.getLength(), FIRST_CELLS)),
                    RowWeight.flat(),
                    Buffering.CACHED);
    /** Chunks of arrays with a cell that was written: {@code array | chunk -> ArrayChunkRow}. */
    public static final Table<ArrayChunkRow> ARRAY_CHUNKS = Table.of(
                    39, "ARRAY_CHUNKS", ArrayChunkRow.parser(), ClusterVersions.FIRST)
            .with(
                    RowUsage.of(14, RowUsage.OWN, (key, row) -> key.number(1) == 0 ? 0 : 8L * row.getCellsCount()),
                    RowWeight.flat(),
                    Buffering.CACHED);

    private ArrayTables() {}
}
