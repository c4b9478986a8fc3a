// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.AbstractEventListener;
import org.rocksdb.CompactionJobInfo;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

class WriteStallTest {
    private static final int TABLES = 40;

    @Test
    @Timeout(120)
    void writesOfLargeValues_areNotDelayed_duringALongCompaction(@TempDir Path folder) throws RocksDBException {
        RocksLibrary.load();
        CompletableFuture<Void> mayCompact = new CompletableFuture<>();
        try (AbstractEventListener slow =
                        new AbstractEventListener(AbstractEventListener.EnabledEventCallback.ON_COMPACTION_BEGIN) {
                            @Override
                            public void onCompactionBegin(RocksDB database, CompactionJobInfo job) {
                                mayCompact.join();
                            }
                        };
                RocksOptions options = new RocksOptions(StoreMemory.DEFAULT);
                FlushOptions flush = new FlushOptions().setAllowWriteStall(true);
                RocksDB database = RocksDB.open(options.get().setListeners(List.of(slow)), folder.toString())) {
            try {
                for (int i = 0; i < TABLES; i++) {
                    database.put(new byte[] {1}, new byte[32 << 10]);
                    database.flush(flush);
                    assertThat(database.getLongProperty("rocksdb.actual-delayed-write-rate"))
                            .as("delay after table %d", i)
                            .isZero();
                }
                assertThat(database.getProperty("rocksdb.num-files-at-level0")).isEqualTo("" + TABLES);
            } finally {
                mayCompact.complete(null);
            }
        }
    }
}
