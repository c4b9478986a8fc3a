// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.server.backup.BackupFile;
import io.holdfast.server.fixture.LogUsage;
import io.holdfast.server.fixture.RecordedRelease;
import io.holdfast.server.fixture.RecordedStep;
import io.holdfast.statemachine.Kernel;
import io.holdfast.statemachine.log.LogEntry;
import io.holdfast.statemachine.store.MemoryStore;
import io.holdfast.statemachine.store.StateDigest;
import io.holdfast.statemachine.store.Store;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every build must open the files of earlier releases, and must apply their logs with the same result. {@link
 * FirstVersionRecordingTest} covers version 1.
 */
class RecordedReleaseTest {
    private static final String CHANGED =
            "A changed rule or a changed count of work needs a new cluster version; see docs/adding-an-object.md.";

    @TempDir
    private Path folder;

    static IntStream versions() {
        return IntStream.rangeClosed(ClusterVersions.FIRST + 1, ClusterVersions.LATEST);
    }

    static IntStream completeVersions() {
        return IntStream.rangeClosed(ClusterVersions.ACCESS_CONTROL, ClusterVersions.LATEST);
    }

    /** Hashes take most of the time of a replay. */
    @ParameterizedTest
    @MethodSource("versions")
    void eachEntry_hasTheRecordedWork_andEach16thTheRecordedHash(int version) throws IOException {
        replay(version, 16);
    }

    @Tag("nightly")
    @ParameterizedTest
    @MethodSource("versions")
    void eachEntry_hasTheRecordedHash(int version) throws IOException {
        replay(version, 1);
    }

    /** Replays a log. At each snapshot, it continues from its files with a new kernel, as after a restart. */
    private void replay(int version, int entriesPerHash) throws IOException {
        RecordedRelease release = unpack(version);
        List<LogEntry> entries = release.entries();
        List<RecordedStep> steps = release.steps();
        long from = 0;
        for (long to : release.snapshots()) {
            Store store = release.snapshot(from);
            try (Kernel kernel = new Kernel(store)) {
                for (int i = (int) from; i < to; i++) {
                    LogEntry entry = entries.get(i);
                    RecordedStep step = steps.get(i);
                    Supplier<String> hash = i % entriesPerHash == 0 ? () -> RecordedStep.hash(store) : step::hash;
                    assertThat(RecordedStep.apply(entry, kernel, hash))
                            .as(() -> CHANGED + " The entry of version " + version + " is:\n" + entry)
                            .isEqualTo(step);
                }
            }
            assertThat(StateDigest.of(release.snapshot(to))).isEqualTo(StateDigest.of(store));
            from = to;
        }
        assertThat(from).isEqualTo(entries.size());
    }

    @ParameterizedTest
    @MethodSource("versions")
    void riseFromTheVersionBefore_hasTheRecordedWorkAndHashes(int version) throws IOException {
        RecordedRelease before = unpack(version - 1);

        assertThat(RecordedStep.rise(before.snapshot(before.middle()), version))
                .as(CHANGED)
                .containsExactlyElementsOf(unpack(version).rise());
    }

    @ParameterizedTest
    @MethodSource("versions")
    void backup_hasTheRecordedHash(int version) throws IOException {
        RecordedRelease release = unpack(version);
        MemoryStore store = new MemoryStore();

        BackupFile.Summary backup = BackupFile.read(release.backup(), store::write);

        assertThat(backup.header().getClusterVersion()).isEqualTo(version);
        assertThat(StateDigest.of(store).sha256()).isEqualTo(release.sha256());
    }

    /** Several tables have rows only while an entry has left work to later ones, so the log also has such cuts. */
    @ParameterizedTest
    @MethodSource("completeVersions")
    @Tag("slow")
    void log_usesEveryFieldAndTableOfItsVersion(int version) throws IOException {
        RecordedRelease release = unpack(version);

        Set<String> unused = LogUsage.unusedBy(release.entries());
        unused.retainAll(release.schema());

        assertThat(unused).as("unused by the log of version %d", version).isEmpty();
    }

    private RecordedRelease unpack(int version) throws IOException {
        return RecordedRelease.unpack(RecordedRelease.name(version), folder.resolve("version-" + version));
    }
}
