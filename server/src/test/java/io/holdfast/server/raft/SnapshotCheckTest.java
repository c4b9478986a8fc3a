// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.statemachine.rows.MetaRow;
import io.holdfast.statemachine.store.RocksStore;
import io.holdfast.statemachine.store.Rows;
import io.holdfast.statemachine.store.Store;
import io.holdfast.statemachine.store.Tables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a snapshot must be at the entry in its name. */
class SnapshotCheckTest {
    @TempDir
    private Path folder;

    private Path snapshot(int version, long index, String name) throws IOException {
        Path snapshots = Files.createDirectory(folder.resolve("sm"));
        MetaRow meta = MetaRow.newBuilder()
                .setVersion(version)
                .setAppliedTerm(2)
                .setAppliedIndex(index)
                .build();
        try (Store store = RocksStore.open(folder.resolve("store"))) {
            Rows rows = new Rows(store);
            rows.insert(Tables.META, Tables.META.key(), meta);
            rows.commit();
            store.checkpoint(snapshots.resolve(name));
        }
        return snapshots;
    }

    @ParameterizedTest
    @CsvSource({"4, 2, 100", "0, 2, 100", "0, 3, 101"})
    void state_atItsName_orOfTheFirstReleaseBeforeAnElection_passes(int version, long term, long index)
            throws IOException {
        TermIndex named = TermIndex.valueOf(term, index);

        assertThat(SnapshotFolder.checkLatestIn(snapshot(version, 100, SnapshotFolder.name(named))))
                .isEqualTo(named);
    }

    @ParameterizedTest
    @CsvSource({
        "4, 100, snapshot_2_101",
        "4, 100, snapshot_2_99",
        "4, 100, snapshot_3_100",
        "0, 100, snapshot_2_99",
        "0, 100, snapshot_2_200",
        "0, 0, snapshot_2_5"
    })
    void state_atAnotherEntry_isRefused(int version, long index, String name) throws IOException {
        Path snapshots = snapshot(version, index, name);

        assertThatThrownBy(() -> SnapshotFolder.checkLatestIn(snapshots))
                .isInstanceOf(DamagedLogException.class)
                .hasMessage("its " + name + " has the state after entry " + index + " of term 2");
    }
}
