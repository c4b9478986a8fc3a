// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.array;

import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.cells.CellType;
import io.holdfast.statemachine.rows.ArrayRow;
import io.holdfast.statemachine.store.View;
import io.holdfast.statemachine.values.Selection;
import org.jspecify.annotations.Nullable;

/** Cells of one array, for commands and queries. */
record CellArray(ObjectId object, long length, CellCodec codec, ArrayChunks chunks) {
    static CellArray of(View view, ObjectId object, ArrayRow row) {
        return new CellArray(
                object,
                row.getLength(),
                new CellCodec(CellType.valueOf(row.getTypecode())),
                new ArrayChunks(view, object, row.getLength()));
    }

    /** Returns the refusal of an index that is out of bounds; null if the array has the cell. */
    @Nullable
    Refusal refusal(long index) {
        if (index >= -length && index < length) {
            return null;
        }
        return Refusal.newBuilder()
                .setCode(RefusalCode.OUT_OF_BOUNDS)
                .setDetail("The array has " + length + " cells, but no cell " + index + ".")
                .build();
    }

    /** Returns the cell at an index; a negative index counts from the end. */
    Selection cell(long index) {
        return new Selection(index < 0 ? index + length : index, 1, 1);
    }

    /** Returns the value of the cell at an index. */
    Value get(long index) {
        return codec.decode(chunks.read(cell(index))[0]);
    }
}
