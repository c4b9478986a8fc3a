// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.fixture.Configs;
import io.holdfast.server.raft.FileTrees;
import io.holdfast.server.raft.PeerIds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DataFolderTest {
    @TempDir
    private Path folder;

    private Configs configs;
    private NodeConfig config;
    private Path data;

    @BeforeEach
    void configure() {
        configs = Configs.of("blue", folder, 3);
        config = configs.node("n1");
        data = config.self().data();
    }

    private static List<String> peers(DataFolder own) {
        return List.of(own.peerId().toString(), "n2~b", "n3~c");
    }

    @Test
    void folder_thatIsNotThere_isMade_andBelongsToNoClusterYet() throws Exception {
        try (DataFolder opened = DataFolder.open(config)) {
            assertThat(opened.path()).isEqualTo(data).isDirectory();
            assertThat(opened.peers()).isEmpty();
            assertThat(opened.incarnation()).matches("[0-9a-f]{8}");
            assertThat(opened.peerId()).isEqualTo(PeerIds.of("n1", opened.incarnation()));
        }
    }

    @Test
    void identity_survives_andSoDoTheMembers() throws Exception {
        String incarnation;
        try (DataFolder opened = DataFolder.open(config)) {
            incarnation = opened.incarnation();
            opened.joined("5f3a", peers(opened), 0);
        }

        try (DataFolder again = DataFolder.open(config)) {
            assertThat(again.incarnation()).isEqualTo(incarnation);
            assertThat(again.peers()).isEqualTo(peers(again));
            assertThat(again.cluster()).isEqualTo("5f3a");
        }
    }

    @Test
    void folder_ofAnEarlierRelease_isOfAClusterWithoutAnId() throws Exception {
        try (DataFolder opened = DataFolder.open(config)) {
            opened.joined("5f3a", peers(opened), 0);
        }
        Path identity = data.resolve("identity.properties");
        Files.write(
                identity,
                Files.readAllLines(identity).stream()
                        .filter(line -> !line.startsWith("cluster-id"))
                        .toList());

        try (DataFolder again = DataFolder.open(config)) {
            assertThat(again.peers()).isEqualTo(peers(again));
            assertThat(again.cluster()).isEmpty();
        }
    }

    @Test
    void incarnation_isDrawnAnew_forEveryFolder() throws Exception {
        Set<String> drawn = new TreeSet<>();
        for (int i = 0; i < 3; i++) {
            try (DataFolder opened = DataFolder.open(config)) {
                drawn.add(opened.incarnation());
            }
            FileTrees.delete(data);
        }

        assertThat(drawn).hasSize(3);
    }

    @Test
    void folder_thatIsOpen_isRefused_untilItIsClosed() throws Exception {
        try (DataFolder opened = DataFolder.open(config)) {
            assertThat(opened.peers()).isEmpty();
            assertThatThrownBy(() -> DataFolder.open(config))
                    .isInstanceOf(NodeStartException.class)
                    .hasMessage("the data folder " + data
                            + " is used by another node of this JVM; close that node, or configure another folder");
        }
        DataFolder.open(config).close();
    }

    @Test
    void folder_ofAnotherCluster_isRefused() throws Exception {
        DataFolder.open(config).close();
        NodeConfig green = Configs.of("green", folder, 3).node("n1");

        assertThatThrownBy(() -> DataFolder.open(green))
                .isInstanceOf(NodeStartException.class)
                .hasMessage(
                        "the data folder " + data + " belongs to the node n1 of the cluster blue, not to n1 of green;"
                                + " configure the right folder");
    }

    @Test
    void folder_ofAnotherNode_isRefused_andNotLeftLocked() throws Exception {
        DataFolder.open(config).close();
        Files.move(data, configs.member("n2").data());

        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(() -> DataFolder.open(configs.node("n2")))
                    .isInstanceOf(NodeStartException.class)
                    .hasMessageContaining("belongs to the node n1 of the cluster blue, not to n2 of blue");
        }
    }

    @Test
    void folder_thatHoldsSomethingElse_isRefused_andNotTouched() throws Exception {
        Files.createDirectories(data);
        Files.writeString(data.resolve("thesis.tex"), "chapter one");

        assertThatThrownBy(() -> DataFolder.open(config))
                .isInstanceOf(NodeStartException.class)
                .hasMessage("the data folder " + data + " contains thesis.tex, but is not a data folder of a node;"
                        + " configure an empty folder, or empty this one");
        assertThat(data.resolve("thesis.tex")).hasContent("chapter one");
        assertThat(data.resolve("identity.properties")).doesNotExist();
    }

    @Test
    void folder_withWhatIsThereBeforeTheNode_isTaken() throws Exception {
        Files.createDirectories(data);
        Files.writeString(data.resolve("n1.log"), "");
        Files.writeString(data.resolve("n1.pid"), "7");

        DataFolder.open(config).close();
    }

    @Test
    void folder_withAnIncompleteNewIdentity_isAccepted() throws Exception {
        Files.createDirectories(data);
        Files.writeString(data.resolve("identity.properties.next"), "cluster=bl");

        try (DataFolder opened = DataFolder.open(config)) {
            assertThat(opened.incarnation()).isNotEmpty();
        }
    }

    @Test
    void member_withoutItsLog_isRefused_withInstructions() throws Exception {
        try (DataFolder opened = DataFolder.open(config)) {
            opened.joined("5f3a", peers(opened), 0);
        }
        FileTrees.delete(data.resolve("raft"));

        assertThatThrownBy(() -> DataFolder.open(config))
                .isInstanceOf(NodeStartException.class)
                .hasMessage("the data folder " + data + " has lost its Raft log; empty the folder, start the node, and"
                        + " run 'bin/holdfast member replace n1'");
    }

    @Test
    void member_whoseFolderHasOnlyItsIdentity_isRefused() throws Exception {
        try (DataFolder opened = DataFolder.open(config)) {
            opened.joined("5f3a", peers(opened), 0);
        }
        Files.delete(data.resolve("log-mark"));

        assertThatThrownBy(() -> DataFolder.open(config))
                .isInstanceOf(NodeStartException.class)
                .hasMessageStartingWith("the data folder " + data + " has lost its Raft log; ");
    }

    @Test
    void part_onAnotherVolume_isRefused() throws Exception {
        DataFolder.open(config).close();
        Path other = Path.of("/dev/shm");
        assumeTrue(
                Files.isWritable(other) && !Files.getFileStore(other).equals(Files.getFileStore(folder)),
                "there is no second volume here");
        Path elsewhere = Files.createTempDirectory(other, "holdfast-");
        try {
            Files.createSymbolicLink(data.resolve("store"), elsewhere);

            assertThatThrownBy(() -> DataFolder.open(config))
                    .isInstanceOf(NodeStartException.class)
                    .hasMessageMatching("the data folder .* is on the volume .*, but its part store is on .*; move .*");
        } finally {
            FileTrees.delete(elsewhere);
        }
    }

    @Test
    void member_thatWasKilledBeforeRaftStarted_isTaken() throws Exception {
        try (DataFolder opened = DataFolder.open(config)) {
            opened.joined("5f3a", peers(opened), 0);
        }

        try (DataFolder again = DataFolder.open(config)) {
            assertThat(again.peers()).isEqualTo(peers(again));
        }
    }

    @Test
    void folder_thatIsAFile_isRefused() throws IOException {
        Files.writeString(data, "");

        assertThatThrownBy(() -> DataFolder.open(config))
                .isInstanceOf(NodeStartException.class)
                .hasMessageStartingWith("the data folder " + data + " cannot be used: ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"incarnation=", "incarnation=other", "peers=n2~b", "peers-index=x"})
    void identity_thatContradictsItself_isRefused(String line) throws Exception {
        try (DataFolder opened = DataFolder.open(config)) {
            opened.joined("5f3a", peers(opened), 0);
        }
        Files.writeString(data.resolve("identity.properties"), line + "\n", StandardOpenOption.APPEND);

        assertThatThrownBy(() -> DataFolder.open(config))
                .hasMessageContaining("has a damaged file identity.properties");
    }
}
