// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import com.google.protobuf.MessageLite;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.ObjectId;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.View;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Page of the objects that an object refers to.
 *
 * @param references the objects; an object that is referred to several times is in the list as often
 * @param rows number of rows that were read
 * @param next the key to continue from; null if this is the last page
 */
public record ReferencePage(
        List<ObjectId> references, int rows, @Nullable Key next) {
    /** Page of an object that refers to nothing. */
    public static final ReferencePage EMPTY = of(List.of());

    /** Bytes after which a page takes no further row: rows may consist of references alone. */
    private static final int PAGE_BYTES = 64 << 10;

    /** Rows that are read at once. */
    private static final int CHUNK_ROWS = 50;

    /** Returns the only page of an object. */
    public static ReferencePage of(List<ObjectId> references) {
        return new ReferencePage(references, 0, null);
    }

    /**
     * Returns a page of the rows whose keys begin with {@code prefix}.
     *
     * @param from the key to continue from; null for the first page. It may belong to contents that the object has left
     *     behind since.
     * @param limit maximum number of rows to read
     * @param references returns the references of a row
     */
    public static <R extends MessageLite> ReferencePage of(
            View view,
            Table<R> table,
            Key prefix,
            @Nullable Key from,
            int limit,
            Function<R, List<ObjectId>> references) {
        List<ObjectId> found = new ArrayList<>();
        Key next = from == null || from.compareTo(prefix) < 0 ? prefix : from;
        int rows = 0;
        int maxBytes = view.isOfFirstRelease() ? Limits.PAGE_BYTES : PAGE_BYTES;
        for (int bytes = 0; rows < limit && bytes < maxBytes; ) {
            int wanted = Math.min(CHUNK_ROWS, limit - rows);
            List<View.Row<R>> chunk = view.some(table, next, prefix.afterPrefix(), wanted);
            for (View.Row<R> row : chunk) {
                found.addAll(references.apply(row.row()));
                bytes += row.row().getSerializedSize();
            }
            rows += chunk.size();
            if (chunk.isEmpty()) {
                return new ReferencePage(found, rows, null);
            }
            next = chunk.get(chunk.size() - 1).key().next();
        }
        return new ReferencePage(found, rows, next);
    }

    /** Returns this page, or one that continues from that key if this is the last one. */
    public ReferencePage orThen(Key then) {
        return next != null ? this : new ReferencePage(references, rows, then);
    }
}
