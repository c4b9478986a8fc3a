// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import com.google.protobuf.MessageLite;
import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.rows.BacklogRow;
import io.holdfast.statemachine.rows.DictEntryRow;
import io.holdfast.statemachine.rows.DictExpiryRow;
import io.holdfast.statemachine.rows.DictOrderRow;
import io.holdfast.statemachine.rows.ListNodeRow;
import io.holdfast.statemachine.rows.LockRow;
import io.holdfast.statemachine.rows.NamespaceAttributeRow;
import io.holdfast.statemachine.rows.QueueItemRow;
import io.holdfast.statemachine.rows.ValueRow;
import io.holdfast.statemachine.rows.WaiterRow;
import java.util.List;

/**
 * Estimates the heap size of decoded rows. A small number in a list has 5 bytes on disk, and 12 times as many on the
 * heap.
 */
final class RowWeight {
    /** Bytes per value, in addition to its serialized size. */
    private static final long VALUE_BYTES = 64;
    /** Factor for rows that contain values in many forms: as if all of them were small numbers. */
    private static final long MAX_FACTOR = 14;

    private RowWeight() {}

    /** Returns the approximate heap size of a row with that many serialized bytes. */
    static long of(MessageLite row, int bytes) {
        return row instanceof Outcome || row instanceof WaiterRow || row instanceof BacklogRow
                ? bytes * MAX_FACTOR
                : bytes + VALUE_BYTES * storedValues(row);
    }

    /** Returns the number of values in a row of an object's contents, including nested ones; 0 for other rows. */
    static long storedValues(MessageLite row) {
        if (row instanceof DictEntryRow entry) {
            return values(entry.getValue());
        }
        if (row instanceof DictOrderRow order) {
            return values(order.getKey());
        }
        if (row instanceof DictExpiryRow expiry) {
            return values(expiry.getKey());
        }
        if (row instanceof ListNodeRow node) {
            return values(node.getElementsList());
        }
        if (row instanceof QueueItemRow item) {
            return values(item.getValue());
        }
        if (row instanceof NamespaceAttributeRow attribute) {
            return values(attribute.getValue());
        }
        if (row instanceof LockRow lock) {
            return lock.hasProclaimed() ? values(lock.getProclaimed()) : 0;
        }
        return row instanceof ValueRow value ? values(value.getValue()) : 0;
    }

    private static long values(List<Value> values) {
        long count = 0;
        for (Value value : values) {
            count += values(value);
        }
        return count;
    }

    /** Returns the number of values in a value, including itself. */
    private static long values(Value value) {
        return switch (value.getKindCase()) {
            case LIST -> 1 + values(value.getList().getElementsList());
            case MAP -> {
                long count = 1;
                for (MapEntry entry : value.getMap().getEntriesList()) {
                    count += 1 + values(entry.getKey()) + values(entry.getValue());
                }
                yield count;
            }
            case OPAQUE -> 1L + value.getOpaque().getReferencesCount();
            case NULL, BOOLEAN, INTEGER, REAL, BIG_INTEGER, TEXT, BINARY, REFERENCE, KIND_NOT_SET -> 1;
        };
    }
}
