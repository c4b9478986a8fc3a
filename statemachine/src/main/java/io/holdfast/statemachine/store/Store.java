// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import com.google.protobuf.MessageLite;
import io.holdfast.statemachine.store.Table.Buffering;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Ordered map of bytes that changes atomically, one log entry at a time. It does not have to be durable between
 * checkpoints: the Raft log is its write-ahead log.
 *
 * <p>One thread reads and writes. Any thread may use snapshots and the methods for checkpoints.
 */
public interface Store extends StoreReader {
    /** Row to be written or removed. A row may stay a message, because most are replaced before they reach RocksDB. */
    final class Change {
        /** Size up to which a message is kept. Larger ones can take far more heap than their bytes. */
        private static final int SMALL_BYTES = 512;

        public final Key key;

        /** The message; null if the row is removed, or given as bytes. */
        final @Nullable MessageLite row;

        /** Table of the message, also after {@link #serialized}; otherwise null. */
        private final @Nullable Table<?> table;

        private final byte @Nullable [] value;
        private final boolean isNew;

        /** Length of the serialized row; 0 for a removal. Reading the message again may miss the processor's cache. */
        final int rowBytes;

        /** Result of {@link #weight}; 0 before its first call. */
        private int weight;
        /** User for whom the row is written. */
        long user;

        /** Creates the change of a row that may exist. A null value removes the row. */
        public Change(byte[] key, byte @Nullable [] value) {
            this(key, value, false);
        }

        /** Creates a change; see {@link #isNew()}. A null value removes the row. */
        public Change(byte[] key, byte @Nullable [] value, boolean isNew) {
            this(Key.ofBytes(key), null, null, value, isNew);
        }

        Change(Key key, @Nullable Table<?> table, @Nullable MessageLite row, byte @Nullable [] value, boolean isNew) {
            this.key = key;
            this.table = table;
            this.row = row;
            this.value = value;
            this.isNew = isNew;
            this.rowBytes = row != null ? row.getSerializedSize() : value != null ? value.length : 0;
        }

        public byte[] key() {
            return key.bytes();
        }

        /** Returns the bytes of the row, which each call may serialize again; null if the row is removed. */
        public byte @Nullable [] value() {
            return row != null ? row.toByteArray() : value;
        }

        /** Returns true only if the store certainly has no row with this key. */
        public boolean isNew() {
            return isNew;
        }

        /** Returns whether this is or was a message for a table with that buffering. */
        boolean is(Buffering buffering) {
            return table != null && table.buffering == buffering;
        }

        boolean isRemoval() {
            return row == null && value == null;
        }

        /** Returns the length of the key and the serialized row. */
        public int bytes() {
            return key.length() + rowBytes;
        }

        /** Returns the approximate heap size of the key and the row. */
        int weight() {
            if (weight == 0) {
                weight = row != null && table != null ? (int) table.weight().heapBytes(row, bytes()) : bytes();
            }
            return weight;
        }

        /** Returns the net effect of an earlier change and this one. Only the earlier one refers to the store. */
        Change after(Change earlier) {
            Change net = new Change(key, table, row, value, earlier.isNew);
            net.user = user;
            return net;
        }

        /** Returns this change with the bytes of its row, so that {@link #value} does not serialize it again. */
        Change serialized() {
            return row == null ? this : new Change(key, table, null, value(), isNew);
        }

        /** Returns this change in the form in which a buffer may keep it. */
        Change compact() {
            return (row == null || rowBytes <= SMALL_BYTES) ? this : new Change(key, null, null, value(), isNew);
        }
    }

    /** Makes all changes, or none. */
    void write(List<Change> changes);

    /** Returns the current state. Later writes do not change it. The caller closes it. */
    StoreReader snapshot();

    /**
     * Writes the state as it is between two writes during this call to files of a new folder. Any thread may call this,
     * while another one writes.
     */
    void checkpoint(Path folder);

    /** Returns a row of a checkpoint that this store has written; null if there is none. Any thread may call this. */
    byte @Nullable [] read(Path checkpoint, byte[] key);

    /**
     * Drops removed rows from the files, as far as the room allows. Changes no row. One thread at a time may call this,
     * while another one writes.
     *
     * @param room returns the bytes that may still be written to the disk
     */
    default void compact(LongSupplier room) {}

    /**
     * Starts or stops the automatic compactions. A stop also aborts all running ones, including that of {@link
     * #compact}, and blocks until their incomplete files are deleted. Any thread may call this.
     */
    default void allowCompactions(boolean isAllowed) {}

    /** Returns the sizes and stalls of this store, for metrics. Any thread may call this. */
    default StoreStatistics statistics() {
        return StoreStatistics.NONE;
    }

    /** Returns the sizes for the caches of this store. */
    default StoreMemory memory() {
        return StoreMemory.DEFAULT;
    }
}
