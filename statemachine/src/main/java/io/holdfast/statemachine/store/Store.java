// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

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
    /**
     * Row to be written, or to be removed if {@code value} is null. Instances are never compared.
     *
     * @param isNew true only if the store certainly has no row with this key
     */
    @SuppressWarnings("ArrayRecordComponent")
    record Change(byte[] key, byte @Nullable [] value, boolean isNew) {
        /** Creates the change of a row that may exist. */
        public Change(byte[] key, byte @Nullable [] value) {
            this(key, value, false);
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

    /** Returns the sizes and stalls of this store, for metrics. Any thread may call this. */
    default StoreStatistics statistics() {
        return StoreStatistics.NONE;
    }
}
