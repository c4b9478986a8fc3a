// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CompactionTest {
    private static final long SEED = 20261226;
    private static final int BYTES = 2 << 20;

    @TempDir
    private Path folder;

    private static byte[] key(int row) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(row).array();
    }

    /** Fills three files with random rows, and removes all rows but every fourth. Returns the bytes of the files. */
    private long fillAndRemove(Store store, int rowBytes) {
        Random random = new Random(SEED);
        int rows = BYTES / rowBytes;
        for (int row = 0; row < 3 * rows; row++) {
            byte[] value = new byte[rowBytes];
            random.nextBytes(value);
            store.write(List.of(new Store.Change(key(row), value)));
            if (row % rows == rows - 1) {
                store.checkpoint(folder.resolve("checkpoint-" + row));
            }
        }
        store.compact(() -> Long.MAX_VALUE);
        for (int row = 0; row < 3 * rows; row++) {
            if (row % 4 != 0) {
                store.write(List.of(new Store.Change(key(row), null)));
            }
        }
        return store.statistics().fileBytes();
    }

    @ParameterizedTest
    @ValueSource(ints = {2 << 10, 32 << 10})
    void removedRows_leaveTheFiles_whenThereIsRoom_andOtherRowsStay(int rowBytes) {
        try (Store store = new BufferedStore(RocksStore.open(folder.resolve("store")))) {
            long full = fillAndRemove(store, rowBytes);
            StateDigest rows = StateDigest.of(store);
            assertThat(full).isGreaterThan(3L * BYTES);

            store.compact(() -> 0);
            assertThat(store.statistics().fileBytes()).isEqualTo(full);

            store.compact(() -> Long.MAX_VALUE);
            assertThat(store.statistics().fileBytes()).isLessThan(full / 3);
            assertThat(StateDigest.of(store)).isEqualTo(rows);
        }
    }
}
