// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.dict;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.v1.DictRange;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.rows.DictEntryRow;
import io.holdfast.statemachine.rows.DictRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.View;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the entries of a sorted dict by the order of their keys. The row of the dict has a range that contains all
 * entries. A write widens it and a pop narrows it, so a dict that is emptied from one end skips no tombstones.
 */
final class SortedKeys {
    /** Bytes of a key that a bound keeps, because each write that changes the size rewrites the row of the dict. */
    private static final int BOUND_BYTES = 128;

    private SortedKeys() {}

    /** Returns the row of the dict with a range that contains a new key. The size does not count the key yet. */
    static DictRow including(DictRow dict, Value key) {
        Key from = before(dict, key);
        Key to = behind(dict, key);
        boolean isFirst = dict.getSize() == 0;
        return dict.toBuilder()
                .setKeysFrom((isFirst ? from : min(from, Key.of(dict.getKeysFrom()))).toByteString())
                .setKeysTo((isFirst ? to : max(to, Key.of(dict.getKeysTo()))).toByteString())
                .build();
    }

    /** Returns the row of the dict with a range that begins, or ends, at its first or last key. */
    static DictRow narrowed(DictRow dict, Value key, boolean isFirst) {
        return isFirst
                ? dict.toBuilder().setKeysFrom(before(dict, key).toByteString()).build()
                : dict.toBuilder().setKeysTo(behind(dict, key).toByteString()).build();
    }

    /** Returns the least or the greatest key of a dict that is not empty. */
    static Value outermost(View view, DictRow dict, boolean isFirst) {
        return keyOf(
                next(view, dict, DictRange.newBuilder().setDescending(!isFirst).build(), null, 1)
                        .get(0));
    }

    /**
     * Returns 1 to {@code limit} next entries of a range; an empty list if none is left.
     *
     * @param last the row key of the entry that was returned last; null for the first call
     */
    static List<View.Row<DictEntryRow>> next(View view, DictRow dict, DictRange range, @Nullable Key last, int limit) {
        if (dict.getSize() == 0) {
            return List.of();
        }
        Key from = max(Key.of(dict.getKeysFrom()), rowKey(dict, range.getFrom()));
        Key end = Key.of(dict.getKeysTo());
        Key to = range.hasTo() ? min(end, rowKey(dict, range.getTo())) : end;
        if (!range.getDescending()) {
            Key begin = last == null ? from : last.next();
            return begin.compareTo(to) < 0 ? view.some(DictTables.DICT_ENTRIES, begin, to, limit) : List.of();
        }
        Key before = last == null ? to : last;
        View.Row<DictEntryRow> row =
                from.compareTo(before) < 0 ? view.last(DictTables.DICT_ENTRIES, from, before) : null;
        return row == null ? List.of() : List.of(row);
    }

    /** Returns the key of an entry. */
    static Value keyOf(View.Row<DictEntryRow> row) {
        return Value.newBuilder().setText(row.key().text(1)).build();
    }

    private static Key before(DictRow dict, Value key) {
        ByteString text = key.getTextBytes();
        return rowKey(dict, text.substring(0, Math.min(text.size(), BOUND_BYTES)));
    }

    private static Key behind(DictRow dict, Value key) {
        Key cut = before(dict, key);
        return key.getTextBytes().size() > BOUND_BYTES ? cut.afterPrefix() : cut.next();
    }

    /** Returns the row key for the UTF-8 bytes of a key, or for a bound. */
    static Key rowKey(DictRow dict, ByteString text) {
        return DictTables.DICT_ENTRIES.key(dict.getContents(), text.toByteArray());
    }

    private static Key min(Key one, Key other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    private static Key max(Key one, Key other) {
        return one.compareTo(other) < 0 ? other : one;
    }

    /** Returns the refusal of a request that needs a sorted dict. */
    static Refusal notSorted() {
        return Refusal.newBuilder()
                .setCode(RefusalCode.OBJECT_MISMATCH)
                .setDetail("The dict is not sorted, so its keys have no order. Use a sorted dict.")
                .build();
    }
}
