// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.v1.StateHashTicket;
import io.holdfast.server.backup.BackupFile;
import io.holdfast.server.config.NodeConfig;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Opens the data folder of each recording as a node does, and as the recovery of a cluster does. */
class RecordedNodeIT {
    @TempDir
    private Path folder;

    static Stream<String> afterTheFirstVersion() throws IOException {
        return RecordedRelease.all().stream().filter(name -> !RecordedRelease.isOfFirstVersion(name));
    }

    @ParameterizedTest
    @MethodSource("afterTheFirstVersion")
    void snapshotAndLog_replayToTheRecordedHash(String name) throws Exception {
        RecordedRelease release = RecordedRelease.unpack(name, folder);

        assertThat(replay(release, release.index()).sha256())
                .as("a changed rule needs a new cluster version; see docs/adding-an-object.md")
                .isEqualTo(release.sha256());
    }

    @ParameterizedTest
    @MethodSource("afterTheFirstVersion")
    void backup_hasTheStateOfItsIndex(String name) throws Exception {
        RecordedRelease release = RecordedRelease.unpack(name, folder);
        MemoryStore store = new MemoryStore();

        BackupFile.Summary backup = BackupFile.read(release.backup(), store::write);

        assertThat(StateDigest.of(store))
                .isEqualTo(replay(release, backup.header().getIndex()));
    }

    @ParameterizedTest
    @MethodSource("afterTheFirstVersion")
    void node_startsFromTheFolder(String name) throws Exception {
        RecordedRelease release = RecordedRelease.unpack(name, folder);

        assertThat(hashOfNode(release)).isEqualTo(release.sha256());
    }

    /** {@link FirstVersionRecordingTest} compares the replay with the recorded rows. */
    @Test
    void node_startsFromTheFolderOfTheFirstVersion() throws Exception {
        RecordedRelease release = RecordedRelease.unpack(RecordedRelease.name(1), folder);
        StateDigest replayed = replay(release, release.index());

        assertThat(hashOfNode(release)).isEqualTo(replayed.sha256());
    }

    private static String hashOfNode(RecordedRelease release) {
        StateHashTicket ticket =
                StateHashTicket.newBuilder().setIndex(release.index()).build();
        // The replay repeats all earlier hashes of the log within moments. They must leave room for the last one.
        NodeConfig.Counts counts = new NodeConfig.Counts(20_000, 40_000, 1_024, 64, 1_000, 20_000);
        try (LocalCluster cluster =
                new LocalCluster(release.configs().counts(counts)).startAll().awaitReady()) {
            return HexFormat.of()
                    .formatHex(
                            cluster.admin("n1").getStateHash(ticket).getSha256().toByteArray());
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
