// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.Value;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * Estimates the heap size of decoded rows. A small number in a list has 5 bytes on disk, and 12 times as many on the
 * heap.
 *
 * @param storedValues counts the values in a row, including nested ones; a read of a large row counts them as work
 */
public record RowWeight<R>(long factor, ToLongFunction<R> storedValues) {
    /** Bytes per value, in addition to its serialized size. */
    private static final long VALUE_BYTES = 64;
    /** Declares rows without values. */
    public static <R> RowWeight<R> flat() {
        return new RowWeight<>(1, row -> 0);
    }

    /** Declares rows with one value. */
    public static <R> RowWeight<R> of(Function<R, Value> value) {
        return new RowWeight<>(1, row -> values(value.apply(row)));
    }

    /** Declares rows with any number of values. */
    public static <R> RowWeight<R> ofAll(Function<R, List<Value>> all) {
        return new RowWeight<>(1, row -> values(all.apply(row)));
    }

    /** Declares rows that contain values in many forms. They weigh as if all of them were small numbers. */
    static <R> RowWeight<R> mixed() {
        return new RowWeight<>(14, row -> 0);
    }

    /** Returns the approximate heap size of a row with that many serialized bytes. */
    long heapBytes(R row, int bytes) {
        return factor * bytes + VALUE_BYTES * storedValues.applyAsLong(row);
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
