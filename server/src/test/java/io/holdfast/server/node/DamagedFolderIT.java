// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import static io.holdfast.server.fixture.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.StateHashRequest;
import io.holdfast.protocol.v1.StateHashTicket;
import io.holdfast.protocol.v1.TakeSnapshotRequest;
import io.holdfast.server.fixture.Configs;
import io.holdfast.server.fixture.Folders;
import io.holdfast.server.fixture.LocalCluster;
import io.holdfast.server.fixture.RawStream;
import io.holdfast.server.fixture.Requests;
import io.holdfast.server.raft.ClusterIds;
import io.holdfast.server.raft.FileTrees;
import io.holdfast.server.raft.LogReplay;
import io.holdfast.statemachine.store.StateDigest;
import io.holdfast.statemachine.store.Store;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Damages each file of a data folder that a node has written. A start and a recovery must have the right state, or
 * refuse the folder.
 */
@Tag("long")
class DamagedFolderIT {
    private static final long SEED = 20261226;
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    private static Path folder;

    private static Configs configs;
    private static StateHashTicket ticket;
    private static ByteString hash;

    enum Damage {
        MISSING,
        EMPTY,
        TRUNCATED,
        FLIPPED;

        void apply(Path file) throws IOException {
            byte[] bytes = Files.readAllBytes(file);
            int used = bytes.length;
            while (used > 0 && bytes[used - 1] == 0) { // Ratis fills segments with zeros in advance
                used--;
            }
            if (this == FLIPPED && used > 0) {
                bytes[used / 2] ^= 1;
            }
            switch (this) {
                case MISSING -> Files.delete(file);
                case EMPTY -> Files.write(file, new byte[0]);
                case TRUNCATED -> Files.write(file, Arrays.copyOf(bytes, used / 2));
                case FLIPPED -> Files.write(file, bytes);
            }
        }
    }

    /** Writes a folder with two snapshots that have blob files, and with the segments of four terms. */
    @BeforeAll
    static void write() throws IOException {
        configs = Configs.of("damaged", folder, 1);
        Random random = new Random(SEED);
        for (int term = 1; term <= 4; term++) {
            try (LocalCluster cluster = new LocalCluster(configs).startAll().awaitReady();
                    RawStream stream = RawStream.to(cluster.client("n1"))) {
                stream.open();
                Outcome opened = stream.call(Requests.openDict(1, "dict"));
                long dict = opened.getDone().getOpened().getObject();
                byte[] large = new byte[20_000];
                random.nextBytes(large);
                stream.call(Requests.put(2, dict, Requests.integer(term), Requests.binary(large)));
                if (term <= 2) {
                    cluster.admin("n1").takeSnapshot(TakeSnapshotRequest.getDefaultInstance());
                } else {
                    ticket = cluster.admin("n1").requestStateHash(StateHashRequest.getDefaultInstance());
                    hash = cluster.admin("n1").getStateHash(ticket).getSha256();
                }
            }
        }
        Folders.copy(data(), written());
        configs.electionMin(Duration.ofMillis(100));
    }

    private static Path data() {
        return configs.member("n1").data();
    }

    private static Path written() {
        return folder.resolve("written");
    }

    @BeforeEach
    void asWritten() throws IOException {
        Folders.copy(written(), data());
    }

    /** Returns the last file with that name, which belongs to the latest snapshot if several have it. */
    private static Path last(String name) throws IOException {
        return Folders.files(data()).stream()
                .filter(file -> file.startsWith("raft") && file.endsWith(name))
                .reduce((earlier, later) -> later)
                .map(data()::resolve)
                .orElseThrow();
    }

    @Test
    void wholeFolder_isAccepted() throws Exception {
        assertThat(Folders.files(data()).toString()).contains(".blob", ".sst", "log_0-", "members-copy");
        assertThat(recovered()).contains(hash);
        assertThat(started()).contains(hash);
    }

    @ParameterizedTest
    @EnumSource(Damage.class)
    void eachDamagedFile_givesTheRightState_orARefusal(Damage damage) throws Exception {
        Path latest = data().relativize(last("CURRENT").getParent());
        for (Path file : Folders.files(written())) {
            asWritten();
            damage.apply(data().resolve(file));
            String name = file.getFileName().toString();
            Optional<ByteString> recovered = recovered();
            if (file.startsWith(latest) && name.matches("CURRENT|MANIFEST.*|.*\\.sst|.*\\.blob")) {
                assertThat(recovered).as("recovery with %s", file).isEmpty();
            }
            assertThat(recovered.orElse(hash)).as("recovery with %s", file).isEqualTo(hash);
            // A start uses all other files in the same way as a recovery.
            if (recovered.isPresent() && name.matches("identity.*|raft-meta.*|log_.*")) {
                assertThat(started().orElse(hash)).as("start with %s", file).isEqualTo(hash);
            }
        }
    }

    @Test
    void emptiedSnapshot_isRefused_byAStartAndByARecovery() throws IOException {
        Path snapshot = last("CURRENT").getParent();
        FileTrees.delete(snapshot);
        Files.createDirectory(snapshot);
        String reason = "its " + snapshot.getFileName() + " cannot be read";

        assertThatThrownBy(() -> Node.start(configs.node("n1"))).hasMessageContaining(reason);
        assertThatThrownBy(() -> new NewCluster(configs.node("n1"), Instant.now()).recover())
                .hasMessageContaining(reason);
    }

    @Test
    void lowerTerm_isRaisedToThatOfTheLog() throws Exception {
        String term = Files.readAllLines(last("raft-meta")).stream()
                .filter(line -> line.startsWith("term="))
                .findFirst()
                .orElseThrow();
        assertThat(term).isNotEqualTo("term=1");
        Files.writeString(last("raft-meta"), "votedFor=\nterm=1\n");

        DataFolder.open(configs.node("n1")).close();

        assertThat(Files.readAllLines(last("raft-meta"))).contains(term);
        assertThat(started()).contains(hash);
    }

    @Test
    void unreadableMembers_areTakenFromTheIdentity() throws Exception {
        Files.writeString(last("raft-meta.conf"), "damaged");

        assertThat(started()).contains(hash);
    }

    @Test
    void changedMember_isRefused() throws IOException {
        String entry = Files.readString(last("members-copy"), StandardCharsets.ISO_8859_1);
        Files.writeString(last("raft-meta.conf"), entry.replace("n1~", "n0~"), StandardCharsets.ISO_8859_1);

        assertThatThrownBy(() -> DataFolder.open(configs.node("n1"))).hasMessageContaining("has the members [n0~");
    }

    /** Returns the hash of the state from which a recovery would continue; empty if it refuses the folder. */
    private static Optional<ByteString> recovered() throws IOException {
        Path replayed = folder.resolve("replayed");
        try (DataFolder opened = DataFolder.open(configs.node("n1"));
                Store store = LogReplay.open(
                        ClusterIds.group("damaged", opened.cluster()), data(), ticket.getIndex(), replayed)) {
            return Optional.of(ByteString.fromHex(StateDigest.of(store).sha256()));
        } catch (NodeStartException e) {
            return Optional.empty();
        } finally {
            FileTrees.delete(replayed);
        }
    }

    /** Returns the hash of the state of a started node; empty if the node stops itself. */
    private static Optional<ByteString> started() {
        try (LocalCluster cluster = new LocalCluster(configs).startAll()) {
            eventually(
                    "the node serves or stops",
                    PATIENCE,
                    () -> cluster.node("n1").isServing()
                            || !cluster.fatalErrors().isEmpty());
            return cluster.fatalErrors().isEmpty()
                    ? Optional.of(cluster.admin("n1").getStateHash(ticket).getSha256())
                    : Optional.empty();
        }
    }
}
