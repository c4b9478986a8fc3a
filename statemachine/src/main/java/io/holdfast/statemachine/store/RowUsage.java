// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import io.holdfast.protocol.v1.Value;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.ToLongBiFunction;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Usage of the rows of a table, which quotas limit. The bytes are not those of the encoded row: a value has the same
 * usage in each place of a queue, and counters in a row have none. So a command that only moves a value never grows.
 *
 * @param turn position in the count of older rows, after the table that names the part; it never changes; 0 for none
 * @param charge returns the key in CHARGES of the part to which a row belongs
 * @param parts return the numbers under which a head row keeps its further parts, from {@link #CONTENTS} on
 */
public record RowUsage<R>(
        int turn, ToLongBiFunction<Key, R> bytes, BiFunction<Key, R, Key> charge, List<ToLongFunction<R>> parts) {
    /** Part of an object with the rows under its id. */
    public static final int OWN = 0;
    /** Part with the entries, attributes or items that are kept under one number. */
    public static final int CONTENTS = 1;

    public static final long OBJECT_BYTES = 256;
    public static final long ELEMENT_BYTES = 32;
    /** Minimum size of a value, which all numbers of 64 bits fit. So a counter does not grow with its digits. */
    private static final int LEAST_VALUE_BYTES = 16;

    /** Declares rows that the usage of another row covers, or that a limit of sessions bounds. */
    public static <R> RowUsage<R> none() {
        return of(0, OWN, (key, row) -> 0);
    }

    /** Declares rows whose keys begin with the number of this part of their object. */
    public static <R> RowUsage<R> of(int turn, int part, ToLongBiFunction<Key, R> bytes) {
        return new RowUsage<>(turn, bytes, (key, row) -> Tables.CHARGES.key(key.number(0), part), List.of());
    }

    /** Declares head rows that name parts, and have no usage themselves. */
    public static <R> RowUsage<R> naming(int turn, List<ToLongFunction<R>> parts) {
        return new RowUsage<>(turn, (key, row) -> 0, RowUsage.<R>none().charge, parts);
    }

    /** Returns the usage of one stored value, in bytes. */
    public static long element(Value value) {
        return ELEMENT_BYTES + Math.max(LEAST_VALUE_BYTES, value.getSerializedSize());
    }

    /** Returns the usage of a row, in bytes; 0 for null. */
    public long bytesOf(Key key, @Nullable R row) {
        return row == null ? 0 : bytes.applyAsLong(key, row);
    }

    /** Returns the number under which a head row keeps a part; 0 for null. */
    public long numberOf(@Nullable R row, int part) {
        return row == null ? 0 : parts.get(part - CONTENTS).applyAsLong(row);
    }
}
