// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.v1.AddMemberRequest;
import io.holdfast.protocol.v1.BackupChunk;
import io.holdfast.protocol.v1.StateHashRequest;
import io.holdfast.protocol.v1.StateHashTicket;
import io.holdfast.server.backup.BackupFile;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.config.SecurityConfig;
import io.holdfast.server.fixture.Configs;
import io.holdfast.server.fixture.Eventually;
import io.holdfast.server.fixture.LocalCluster;
import io.holdfast.server.fixture.RecordedRelease;
import io.holdfast.server.raft.FileTrees;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the refusals of restore and recovery, and their repetition from the folders that a crash leaves. */
@Tag("slow")
class NewClusterTest {
    private static final Instant LATER = Instant.parse("2100-01-01T00:00:00Z");

    @TempDir
    private Path folder;

    private RecordedRelease release;
    private NodeConfig fresh;

    @BeforeEach
    void unpack() throws IOException {
        release = RecordedRelease.unpack(RecordedRelease.name(2), folder);
        fresh = Configs.of("fresh", folder.resolve("fresh"), 1).node("n1");
    }

    @Test
    void restore_intoAFolderWithData_changesNothing() throws IOException {
        NodeConfig used = release.configs().node("n1");
        List<String> before = DataFolder.content(used.self().data());
        assertThatThrownBy(() -> new NewCluster(used, LATER).restore(release.backup()))
                .hasMessageContaining("is not empty");
        assertThat(DataFolder.content(used.self().data())).isEqualTo(before);
    }

    @Test
    void restore_withAClockBeforeTheBackup_isRefused() {
        assertThatThrownBy(() -> new NewCluster(fresh, Instant.parse("2001-01-01T00:00:00Z")).restore(release.backup()))
                .hasMessageContaining("correct the clock");
    }

    @Test
    void restore_ofATruncatedBackup_leavesAnEmptyFolder() throws IOException {
        byte[] bytes = Files.readAllBytes(release.backup());
        Files.write(release.backup(), Arrays.copyOf(bytes, bytes.length - 1));
        assertThatThrownBy(() -> new NewCluster(fresh, LATER).restore(release.backup()))
                .hasMessageContaining("is damaged");
        assertThat(DataFolder.content(fresh.self().data())).isEmpty();
    }

    @Test
    void damagedStream_neverReplacesABackup() throws IOException {
        byte[] good = Files.readAllBytes(release.backup());
        byte[] content = new GZIPInputStream(new ByteArrayInputStream(good)).readAllBytes();
        Random random = new Random(1);
        for (int i = 0; i < 40; i++) {
            byte[] damaged = content.clone();
            damaged[random.nextInt(i < 10 ? 120 : damaged.length)] ^= (byte) (1 << random.nextInt(8));
            BackupChunk chunk = BackupChunk.newBuilder()
                    .setData(ByteString.copyFrom(damaged))
                    .build();
            assertThatThrownBy(() -> BackupFile.save(List.of(chunk).iterator(), release.backup()))
                    .isInstanceOf(IOException.class);
        }
        assertThat(release.backup()).hasBinaryContent(good);
        assertThat(folder).isDirectoryNotContaining("glob:**.partial");
    }

    @Test
    void interruptedRestore_preventsAStart_andCanBeRepeated() throws Exception {
        new NewCluster(fresh, LATER).restore(release.backup());
        Files.move(fresh.self().data().resolve("seed"), fresh.self().data().resolve("seed.staged"));

        assertThatThrownBy(() -> DataFolder.open(fresh)).hasMessageContaining("was interrupted; run it again");
        new NewCluster(fresh, LATER).restore(release.backup());

        assertThat(DataFolder.content(fresh.self().data())).containsExactly("identity.properties", "seed");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void interruptedRecovery_preventsAStart_andCanBeRepeated(int archived) throws Exception {
        NodeConfig node = release.configs().node("n1");
        Path data = node.self().data();
        String identity = Files.readString(data.resolve("identity.properties"));
        Path archive = new NewCluster(node, LATER).recover();
        List<String> previous = DataFolder.content(archive);
        Files.move(data.resolve("seed"), data.resolve("seed.staged"));
        for (String name : previous.subList(archived, previous.size())) {
            Files.move(archive.resolve(name), data.resolve(name), StandardCopyOption.REPLACE_EXISTING);
        }

        assertThatThrownBy(() -> DataFolder.open(node)).hasMessageContaining("was interrupted; run it again");
        assertThat(new NewCluster(node, LATER).recover()).isEqualTo(archive);
        assertThat(new NewCluster(node, LATER).recover())
                .as("after it is complete")
                .isEqualTo(archive);

        assertThat(DataFolder.content(archive)).isEqualTo(previous);
        assertThat(archive.resolve("identity.properties")).hasContent(identity);
        try (DataFolder opened = DataFolder.open(node)) {
            assertThat(opened.restoredOn()).isEqualTo("n1");
            assertThat(opened.peers()).isEmpty();
        }
    }

    @Test
    void recovery_ofANodeThatWasNeverAdded_isRefused() throws IOException {
        NodeConfig node = release.configs().node("n1");
        Files.writeString(node.self().data().resolve("identity.properties"), "peers=\n", StandardOpenOption.APPEND);
        assertThatThrownBy(() -> new NewCluster(node, LATER).recover()).hasMessageContaining("never received");
    }

    @Test
    void recoveredNode_servesAlone_andGrowsAgain() throws Exception {
        Configs both = Configs.of("recorded", folder, 2);
        NodeConfig first = both.node("n1");
        NodeConfig alone = new NodeConfig(
                first.cluster(),
                first.self(),
                List.of(first.self()),
                false,
                first.sessions(),
                first.limits(),
                first.raft(),
                first.snapshots(),
                first.disk(),
                first.maxVersion(),
                Optional.empty(),
                SecurityConfig.DEFAULT);
        new NewCluster(alone, LATER).recover();
        try (Node survivor = Node.start(alone, (reason, cause) -> {});
                LocalCluster others = new LocalCluster(both)) {
            Eventually.eventually("it serves", Duration.ofSeconds(30), survivor::isServing);
            others.start("n2");

            others.admin("n1")
                    .addMember(AddMemberRequest.newBuilder()
                            .setNode("n2")
                            .setAddress(others.client("n2").toString())
                            .build());

            others.awaitReady("n2");
            StateHashTicket ticket = others.admin("n1").requestStateHash(StateHashRequest.getDefaultInstance());
            assertThat(others.admin("n2").getStateHash(ticket))
                    .isEqualTo(others.admin("n1").getStateHash(ticket));
        }
    }

    @Test
    void twoRestoredNodes_formNoCluster() throws Exception {
        Configs configs = Configs.of("twice", folder.resolve("twice"), 2);
        for (String node : configs.names()) {
            new NewCluster(configs.node(node), LATER).restore(release.backup());
        }
        try (LocalCluster cluster = new LocalCluster(configs).startAll()) {
            Eventually.eventually(
                    "both nodes stop",
                    Duration.ofSeconds(30),
                    () -> cluster.fatalErrors().size() == 2);
            assertThat(cluster.fatalErrors()).allMatch(reason -> reason.contains("only one may"));
        }
    }

    @Test
    void restoredState_thatIsDamagedOrLost_preventsAStart() throws Exception {
        new NewCluster(fresh, LATER).restore(release.backup());
        Path seed = fresh.self().data().resolve("seed");
        Path snapshot = seed.resolve(DataFolder.content(seed).get(0));

        Files.delete(snapshot.resolve("CURRENT"));
        assertThatThrownBy(() -> DataFolder.open(fresh)).hasMessageContaining("cannot be read");

        FileTrees.delete(seed);
        assertThatThrownBy(() -> DataFolder.open(fresh)).hasMessageContaining("has lost its restored state");
    }
}
