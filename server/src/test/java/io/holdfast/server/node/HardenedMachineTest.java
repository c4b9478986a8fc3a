// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.node;

import static io.holdfast.server.fixture.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.fixture.Configs;
import io.holdfast.server.fixture.RecordedRelease;
import io.holdfast.server.raft.FileTrees;
import io.holdfast.statemachine.store.RocksStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests data folders on machines with other accounts, fresh volumes and read-only roots. */
@Tag("slow")
class HardenedMachineTest {
    private static final Instant LATER = Instant.parse("2100-01-01T00:00:00Z");

    @TempDir
    private Path folder;

    private NodeConfig config;
    private Path data;

    @BeforeEach
    void configure() {
        assumeTrue(folder.getFileSystem().supportedFileAttributeViews().contains("posix"));
        config = Configs.of("hardened", folder.resolve("new"), 1).node("n1");
        data = config.self().data();
    }

    private static String mode(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    private Path backup() throws IOException {
        return RecordedRelease.unpack(RecordedRelease.all().get(0), folder).backup();
    }

    @Test
    void foldersThatANodeOrARestoreCreates_arePrivate() throws Exception {
        DataFolder.open(config).close();
        assertThat(mode(data)).isEqualTo("rwx------");

        FileTrees.delete(data);
        new NewCluster(config, LATER).restore(backup());
        assertThat(mode(data)).isEqualTo("rwx------");
    }

    @Test
    void existingFolder_keepsItsMode_andItsNewPartsWithValuesArePrivate() throws Exception {
        Files.setPosixFilePermissions(Files.createDirectories(data), PosixFilePermissions.fromString("rwxr-xr-x"));

        new NewCluster(config, LATER).restore(backup());
        assertThat(mode(data.resolve("seed"))).isEqualTo("rwx------");
        try (Node node = Node.start(config, (reason, cause) -> {})) {
            eventually("it serves", Duration.ofSeconds(60), node::isServing);
        }

        assertThat(mode(data)).isEqualTo("rwxr-xr-x");
        assertThat(mode(data.resolve("raft"))).isEqualTo("rwx------");
        assertThat(mode(data.resolve("store"))).isEqualTo("rwx------");
    }

    /** The link to another volume makes a search of the folder fail for root too, who can read everything. */
    @Test
    void lostAndFound_isNotRead() throws Exception {
        Path lost = Files.createDirectories(data.resolve("lost+found"));
        Files.createSymbolicLink(lost.resolve("other"), Path.of("/dev"));
        Files.setPosixFilePermissions(lost, Set.of());
        try (DataFolder opened = DataFolder.open(config)) {
            assertThat(opened.incarnation()).isNotEmpty();
        } finally {
            Files.setPosixFilePermissions(lost, PosixFilePermissions.fromString("rwx------"));
            Files.delete(lost.resolve("other"));
        }
    }

    @Test
    @Timeout(120)
    void temporaryFolder_thatCannotBeWritten_isNotNeeded() throws Exception {
        Path output = folder.resolve("output");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Djava.io.tmpdir=" + Files.createFile(folder.resolve("no-folder")),
                        "-cp",
                        System.getProperty("java.class.path"),
                        OpenStore.class.getName(),
                        folder.toString())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            int code = process.waitFor();
            assertThat(code).as(Files.readString(output)).isZero();
        } finally {
            process.destroyForcibly();
        }
        assertThat(folder.resolve("n1/store/CURRENT")).exists();
        assertThat(folder.resolve("n1/library.tmp")).doesNotExist();
    }

    /** Program that opens a data folder and a store. A process loads the native library only once. */
    static final class OpenStore {
        private OpenStore() {}

        public static void main(String[] arguments) throws NodeStartException {
            NodeConfig config = Configs.of("hardened", Path.of(arguments[0]), 1).node("n1");
            try (DataFolder opened = DataFolder.open(config)) {
                RocksStore.open(opened.path().resolve("store")).close();
            }
        }
    }
}
