// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import com.google.protobuf.MessageLite;
import io.holdfast.protocol.ClusterVersions;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Read access to the rows of the state. */
public interface View {
    /** Returns the row with that key; null if there is none. */
    <R extends MessageLite> @Nullable R get(Table<R> table, Key key);

    /**
     * Returns the same as {@link #get}, but does not cache the row. This is for scans of so many rows that they would
     * evict all others.
     */
    default <R extends MessageLite> @Nullable R getOnce(Table<R> table, Key key) {
        return get(table, key);
    }

    /** Number of bytes after which {@link #some} returns no further row. */
    long SOME_BYTES = 128 << 10;

    /** The same number before {@link ClusterVersions#VALUE_WEIGHTS}. */
    long EARLIER_SOME_BYTES = 2L << 20;

    /** Returns the cluster version whose rules apply to reads. Only queries use views without an own version. */
    default int version() {
        return ClusterVersions.LATEST;
    }

    /**
     * Returns whether the first release wrote the entry that is being applied. Later releases have changed some of its
     * rules within the first version. The entry needs the original ones, because its outcomes were reported, and later
     * entries name its ids.
     */
    default boolean isOfFirstRelease() {
        return false;
    }

    /**
     * Returns the first {@code limit} rows from {@code from} (inclusive) to {@code to} (exclusive), in the order of
     * their keys. It returns fewer rows, but at least one, if they have {@code maxBytes} bytes or more.
     */
    <R extends MessageLite> List<Row<R>> scan(Table<R> table, Key from, Key to, int limit, long maxBytes);

    /**
     * Returns the first {@code limit} rows from {@code from} (inclusive) to {@code to} (exclusive) of a table of small
     * rows.
     */
    default <R extends MessageLite> List<Row<R>> scan(Table<R> table, Key from, Key to, int limit) {
        return scan(table, from, to, limit, Long.MAX_VALUE);
    }

    /**
     * Returns some of the first rows, at most {@code limit}, of a table whose rows may be large. An empty list means
     * that there is no row.
     */
    default <R extends MessageLite> List<Row<R>> some(Table<R> table, Key from, Key to, int limit) {
        return scan(table, from, to, limit, someBytes());
    }

    /** Returns the number of bytes after which {@link #some} returns no further row under the current version. */
    default long someBytes() {
        return version() >= ClusterVersions.VALUE_WEIGHTS ? SOME_BYTES : EARLIER_SOME_BYTES;
    }

    /** Returns the first {@code limit} rows whose keys begin with {@code prefix}. */
    default <R extends MessageLite> List<Row<R>> scan(Table<R> table, Key prefix, int limit) {
        return scan(table, prefix, prefix.afterPrefix(), limit);
    }

    /**
     * Returns the last row from {@code from} (inclusive) to {@code to} (exclusive); null if there is none. The search
     * reads the tombstones of removed rows before {@code to}, so {@code to} should be close to the expected row.
     */
    <R extends MessageLite> @Nullable Row<R> last(Table<R> table, Key from, Key to);

    /** Returns the existing row with that key. */
    default <R extends MessageLite> R require(Table<R> table, Key key) {
        R row = get(table, key);
        if (row == null) {
            throw new IllegalStateException("the table " + table + " has no row " + key);
        }
        return row;
    }

    /** Row with its key. */
    record Row<R extends MessageLite>(Key key, R row) {}
}
