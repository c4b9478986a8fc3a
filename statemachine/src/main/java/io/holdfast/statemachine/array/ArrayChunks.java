// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.array;

import io.holdfast.protocol.ObjectId;
import io.holdfast.statemachine.rows.ArrayChunkRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Rows;
import io.holdfast.statemachine.store.View;
import io.holdfast.statemachine.values.Selection;
import java.util.Collections;
import java.util.function.IntToLongFunction;

/**
 * Chunks of the cells of an array, with 64 bits per cell. A chunk without a row has only zeros, because none of its
 * cells was ever written. So the cost to create an array does not depend on its length.
 *
 * <p>All indexes are indexes of cells.
 */
final class ArrayChunks {
    /** Number of cells per chunk. The last chunk of an array may have fewer. */
    static final int CHUNK_CELLS = 1_024;

    private static final ArrayChunkRow ZEROS = zeros(CHUNK_CELLS);

    private final View view;
    private final ObjectId object;
    private final long length;

    ArrayChunks(View view, ObjectId object, long length) {
        this.view = view;
        this.object = object;
        this.length = length;
    }

    /** Returns the bits of the selected cells. */
    long[] read(Selection cells) {
        long[] bits = new long[Math.toIntExact(cells.count())];
        int place = 0;
        while (place < bits.length) {
            long chunk = chunk(cells.at(place));
            ArrayChunkRow row = view.get(ArrayTables.ARRAY_CHUNKS, key(chunk));
            for (; place < bits.length && chunk(cells.at(place)) == chunk; place++) {
                bits[place] = row == null ? 0 : row.getCells(cell(cells.at(place)));
            }
        }
        return bits;
    }

    /** Writes the selected cells. The function returns the bits of a cell by its place in the selection. */
    void write(Rows rows, Selection cells, IntToLongFunction bits) {
        int place = 0;
        while (place < cells.count()) {
            long chunk = chunk(cells.at(place));
            ArrayChunkRow.Builder row = chunkToChange(chunk);
            for (; place < cells.count() && chunk(cells.at(place)) == chunk; place++) {
                row.setCells(cell(cells.at(place)), bits.applyAsLong(place));
            }
            rows.upsert(ArrayTables.ARRAY_CHUNKS, key(chunk), row.build());
        }
    }

    private ArrayChunkRow.Builder chunkToChange(long chunk) {
        ArrayChunkRow row = view.get(ArrayTables.ARRAY_CHUNKS, key(chunk));
        if (row != null) {
            return row.toBuilder();
        }
        int cells = (int) Math.min(CHUNK_CELLS, length - chunk * CHUNK_CELLS);
        return (cells == CHUNK_CELLS ? ZEROS : zeros(cells)).toBuilder();
    }

    private static ArrayChunkRow zeros(int cells) {
        return ArrayChunkRow.newBuilder()
                .addAllCells(Collections.nCopies(cells, 0L))
                .build();
    }

    private static long chunk(long index) {
        return index / CHUNK_CELLS;
    }

    private static int cell(long index) {
        return (int) (index % CHUNK_CELLS);
    }

    private Key key(long chunk) {
        return ArrayTables.ARRAY_CHUNKS.key(object.value(), chunk);
    }
}
