// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import com.google.protobuf.CodedOutputStream;
import io.holdfast.statemachine.store.Store.Change;
import java.io.IOException;
import java.util.List;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * Builds the write batches of RocksDB. A native call for each small row costs half as much as its insert.
 *
 * <p>So a small batch is passed as one array, in the format of RocksDB's write-ahead log: a sequence number, a count,
 * and for each change its type, key and value. No file has these bytes, and a test compares them with RocksDB's own.
 */
final class WriteBatches {
    /** Largest size of that array. The collector handles one of half a region, 2 MiB in a node, at a high cost. */
    static final int ENCODED_BYTES = 1_900_000;

    private static final int HEADER_BYTES = Long.BYTES + Integer.BYTES;
    private static final byte DELETION = 0;
    private static final byte VALUE = 1;

    private WriteBatches() {}

    /** Returns a batch with these changes. The caller closes it. */
    static WriteBatch of(List<Change> changes) throws IOException, RocksDBException {
        long bytes = HEADER_BYTES;
        for (Change change : changes) {
            int key = change.key.length();
            bytes += 1 + delimited(key) + (change.isRemoval() ? 0 : delimited(change.bytes() - key));
        }
        return bytes <= ENCODED_BYTES
                ? new WriteBatch(encode(changes, (int) bytes))
                : byCalls(changes, (int) Math.min(bytes, Integer.MAX_VALUE));
    }

    private static int delimited(int length) {
        return CodedOutputStream.computeUInt32SizeNoTag(length) + length;
    }

    private static byte[] encode(List<Change> changes, int bytes) throws IOException {
        byte[] batch = new byte[bytes];
        CodedOutputStream out = CodedOutputStream.newInstance(batch);
        out.writeFixed64NoTag(0); // the write sets the sequence number
        out.writeFixed32NoTag(changes.size());
        for (Change change : changes) {
            byte[] value = change.value();
            out.write(value == null ? DELETION : VALUE);
            out.writeByteArrayNoTag(change.key());
            if (value != null) {
                out.writeByteArrayNoTag(value);
            }
        }
        out.checkNoSpaceLeft();
        return batch;
    }

    /** Reserves the bytes first, because a batch that grows copies its contents several times. */
    static WriteBatch byCalls(List<Change> changes, int bytes) throws RocksDBException {
        WriteBatch batch = new WriteBatch(bytes);
        try {
            for (Change change : changes) {
                byte[] value = change.value();
                if (value == null) {
                    batch.delete(change.key());
                } else {
                    batch.put(change.key(), value);
                }
            }
            return batch;
        } catch (RocksDBException e) {
            batch.close();
            throw e;
        }
    }
}
