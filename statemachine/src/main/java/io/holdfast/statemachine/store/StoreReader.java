// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import com.google.protobuf.MessageLite;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Read access to a store. Keys are sorted as unsigned bytes. */
public interface StoreReader extends AutoCloseable {
    /** Returns the value of a key; null if there is none. */
    byte @Nullable [] get(byte[] key);

    /** Returns the same as {@link #get}. A store that searches by keys need not build this one again. */
    default byte @Nullable [] find(Key key) {
        return get(key.bytes());
    }

    /** Returns the same as {@link #find}, for a row that must not evict others from {@link EncodedRows}. */
    default byte @Nullable [] findOnce(Key key) {
        return find(key);
    }

    /** Announces reads of these keys, so that cached rows move closer to the processor. It reads no file. */
    default void prefetch(List<Key> keys) {}

    /** Returns the values of those keys that are cheaper to read together. A key that is left out may exist. */
    default Map<Key, byte[]> getSome(List<Key> keys) {
        return Map.of();
    }

    /** Returns how many rows {@link #get} and {@link #getSome} have found so far that were in no buffer or cache. */
    default long uncachedReads() {
        return 0;
    }

    /** Returns a row that the store has as a message; null if the caller needs {@link #get}. */
    default @Nullable MessageLite decoded(Key key) {
        return null;
    }

    /**
     * Returns the rows from {@code from} (inclusive) to {@code to} (exclusive), in ascending order. The caller closes
     * the iterator.
     */
    RowIterator scan(byte[] from, byte[] to);

    /** Returns the last row from {@code from} (inclusive) to {@code to} (exclusive); null if there is none. */
    @Nullable
    Found last(byte[] from, byte[] to);

    /** Row that was found. Instances are never compared. */
    @SuppressWarnings("ArrayRecordComponent")
    record Found(byte[] key, byte[] value) {}

    @Override
    void close();

    /** Iterator over rows. It is before the first row until {@link #next} is called. */
    interface RowIterator extends AutoCloseable {
        /** Moves to the next row, and returns whether there is one. */
        boolean next();

        /** Returns the key of the current row. */
        byte[] key();

        /** Returns the value of the current row. */
        byte[] value();

        @Override
        void close();
    }
}
