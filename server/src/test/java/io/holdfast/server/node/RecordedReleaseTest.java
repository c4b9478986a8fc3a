// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.v1.StateHashTicket;
import io.holdfast.server.backup.BackupFile;
import io.holdfast.server.fixture.LocalCluster;
import io.holdfast.server.fixture.RecordedRelease;
import io.holdfast.server.raft.ClusterIds;
import io.holdfast.server.raft.LogReplay;
import io.holdfast.statemachine.store.MemoryStore;
import io.holdfast.statemachine.store.StateDigest;
import io.holdfast.statemachine.store.Store;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every build must open the files of earlier releases, and must apply their logs with the same result. */
class RecordedReleaseTest {
    @TempDir
    private Path folder;

    /** Returns the recordings from version 2 on. {@link FirstVersionRecordingTest} has that of version 1. */
    static Stream<String> recordings() throws IOException {
        return RecordedRelease.all().stream().filter(name -> !name.equals(RecordedRelease.name(1)));
    }

    @ParameterizedTest
    @MethodSource("recordings")
    void snapshotAndLog_replayToTheRecordedHash(String name) throws Exception {
        RecordedRelease release = RecordedRelease.unpack(name, folder);

        StateDigest replayed = replay(release, release.index());

        assertThat(replayed.sha256())
                .as("a changed rule needs a new cluster version; see docs/compatibility.md")
                .isEqualTo(release.sha256());
    }

    @ParameterizedTest
    @MethodSource("recordings")
    void backup_hasTheStateOfItsIndex(String name) throws Exception {
        RecordedRelease release = RecordedRelease.unpack(name, folder);
        MemoryStore store = new MemoryStore();

        BackupFile.Summary backup = BackupFile.read(release.backup(), store::write);

        assertThat(StateDigest.of(store))
                .isEqualTo(replay(release, backup.header().getIndex()));
    }

    @ParameterizedTest
    @MethodSource("recordings")
    void node_startsFromTheFolder(String name) throws Exception {
        RecordedRelease release = RecordedRelease.unpack(name, folder);
        StateHashTicket ticket =
                StateHashTicket.newBuilder().setIndex(release.index()).build();
        try (LocalCluster cluster =
                new LocalCluster(release.configs()).startAll().awaitReady()) {
            assertThat(cluster.admin("n1").getStateHash(ticket).getSha256().toByteArray())
                    .isEqualTo(HexFormat.of().parseHex(release.sha256()));
        }
    }

    private StateDigest replay(RecordedRelease release, long index) throws Exception {
        try (DataFolder data = DataFolder.open(release.configs().node("n1"));
                Store store = LogReplay.open(
                        ClusterIds.group("recorded", data.cluster()), data.path(), index, folder.resolve("replayed"))) {
            return StateDigest.of(store);
        }
    }
}
