// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.StringValue;
import io.holdfast.statemachine.store.Store.Change;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.rocksdb.WriteBatch;

class WriteBatchesTest {
    private static final int[] LENGTHS = {0, 1, 17, 18, 127, 128, 16_383, 16_384};

    @Test
    void of_anyChanges_hasTheBytesThatRocksDbEncodes() throws Exception {
        RocksLibrary.load();
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            List<Change> changes = new ArrayList<>();
            for (int i = 0; i < seed % 30; i++) {
                changes.add(change(random));
            }
            try (WriteBatch encoded = WriteBatches.of(changes);
                    WriteBatch expected = WriteBatches.byCalls(changes, 0)) {
                assertThat(expected.getDataSize()).isLessThan(WriteBatches.ENCODED_BYTES);
                assertThat(encoded.data()).as("seed %d", seed).isEqualTo(expected.data());
                assertThat(encoded.hasDelete()).isEqualTo(changes.stream().anyMatch(Change::isRemoval));
            }
        }
    }

    private static Change change(Random random) {
        byte[] key = bytes(random);
        return switch (random.nextInt(3)) {
            case 0 -> new Change(key, null);
            case 1 -> new Change(key, bytes(random));
            default -> new Change(Key.ofBytes(key), null, StringValue.of("x".repeat(random.nextInt(200))), null, true);
        };
    }

    private static byte[] bytes(Random random) {
        byte[] bytes = new byte[LENGTHS[random.nextInt(LENGTHS.length)]];
        random.nextBytes(bytes);
        return bytes;
    }
}
