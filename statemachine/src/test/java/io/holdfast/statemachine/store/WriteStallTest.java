// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rocksdb.AbstractEventListener;
import org.rocksdb.CompactionJobInfo;
import org.rocksdb.FlushOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

class WriteStallTest {
    @ParameterizedTest(name = "{0} tables, with a checkpoint after each {1}")
    @CsvSource({"40, 40", "150, 3"})
    @Timeout(120)
    void writesOfLargeValues_areNotDelayed_duringALongCompaction(int tables, int period, @TempDir Path folder)
            throws RocksDBException {
        RocksLibrary.load();
        CompletableFuture<Void> mayCompact = new CompletableFuture<>();
        try (AbstractEventListener slow =
                        new AbstractEventListener(AbstractEventListener.EnabledEventCallback.ON_COMPACTION_BEGIN) {
                            @Override
                            public void onCompactionBegin(RocksDB database, CompactionJobInfo job) {
                                if (job.outputLevel() > 0) {
                                    mayCompact.join();
                                }
                            }
                        };
                RocksOptions options = new RocksOptions(StoreMemory.DEFAULT);
                FlushOptions flush = new FlushOptions().setAllowWriteStall(true);
                RocksDB database = RocksDB.open(options.get().setListeners(List.of(slow)), folder.toString())) {
            try {
                for (int i = 1; i <= tables; i++) {
                    database.put(new byte[] {1}, new byte[32 << 10]);
                    database.flush(flush);
                    assertThat(database.getLongProperty("rocksdb.actual-delayed-write-rate"))
                            .as("delay after table %d", i)
                            .isZero();
                    if (i % period == 0) {
                        NewTables.merge(database);
                    }
                }
                assertThat(database.getLongProperty("rocksdb.num-running-compactions"))
                        .isOne();
            } finally {
                mayCompact.complete(null);
            }
            await("the compaction of the tables that have waited")
                    .atMost(Duration.ofMinutes(1))
                    .until(() ->
                            database.getProperty("rocksdb.num-files-at-level0").equals("0"));
        }
    }
}
