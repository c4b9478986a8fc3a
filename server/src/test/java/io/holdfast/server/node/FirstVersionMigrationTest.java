// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.server.fixture.RecordedRelease;
import io.holdfast.statemachine.Kernel;
import io.holdfast.statemachine.core.ApplyListener;
import io.holdfast.statemachine.log.LogEntry;
import io.holdfast.statemachine.log.LogItem;
import io.holdfast.statemachine.log.MarkState;
import io.holdfast.statemachine.store.StateDigest;
import io.holdfast.statemachine.store.Store;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Upgrades replicas that start from the snapshots that the first release has written at different positions. */
class FirstVersionMigrationTest {
    @ParameterizedTest
    @CsvSource({ClusterVersions.EQUAL_REPLICAS + ", 200", ClusterVersions.LATEST + ", 50"})
    @Tag("slow")
    void replicas_areComparableAtEachEntryOfTheMigration_andEqualAfterIt(int version, int work, @TempDir Path folder)
            throws IOException {
        LogEntry raising = LogEntry.newBuilder()
                .setVersion(version)
                .setWork(work)
                .addItems(LogItem.newBuilder().setMark(MarkState.getDefaultInstance()))
                .build();
        RecordedRelease release = RecordedRelease.unpack(RecordedRelease.name(1), folder);
        List<LogEntry> entries = release.entries();
        List<Store> replicas = new ArrayList<>(List.of(release.snapshot(0)));
        release.snapshots().forEach(index -> replicas.add(release.snapshot(index)));

        replicas.forEach(store -> replay(store, entries));

        assertThat(replicas.stream().map(StateDigest::of).distinct()).hasSize(replicas.size());
        assertThat(replicas.stream().map(StateDigest::comparable).distinct())
                .singleElement()
                .isNotNull();

        List<List<StateDigest>> hashes =
                replicas.stream().map(store -> migrate(store, raising)).toList();

        assertThat(hashes.stream().distinct()).hasSize(1);
        assertThat(hashes.get(0)).hasSizeGreaterThan(1);

        assertThat(replicas.stream().map(StateDigest::of).distinct()).hasSize(1);
    }

    private static void replay(Store store, List<LogEntry> entries) {
        try (Kernel kernel = new Kernel(store)) {
            for (LogEntry entry : entries.subList((int) kernel.appliedIndex(), entries.size())) {
                kernel.apply(kernel.appliedIndex() + 1, RecordedRelease.TERM, entry, ApplyListener.NONE);
            }
        }
    }

    /** Applies entries until no work is left, each with a new kernel. Returns the hash that decides after each. */
    private static List<StateDigest> migrate(Store store, LogEntry raising) {
        List<StateDigest> hashes = new ArrayList<>();
        for (boolean isUnfinished = true; isUnfinished; ) {
            try (Kernel kernel = new Kernel(store)) {
                isUnfinished = kernel.apply(
                                kernel.appliedIndex() + 1, RecordedRelease.TERM, raising, ApplyListener.NONE)
                        .isUnfinished();
            }
            hashes.add(Objects.requireNonNullElseGet(StateDigest.comparable(store), () -> StateDigest.of(store)));
            assertThat(hashes).hasSizeLessThan(5_000);
        }
        return hashes;
    }
}
