// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClassArchiveTest {
    @TempDir
    private Path folder;

    @Test
    void classesInFolders_haveNoArchive() {
        assertThat(ClassArchive.of(List.of("cli/target/classes", "other.jar"))).isEmpty();
    }

    @Test
    void failedTraining_leavesNoArchive_andIsRepeatedOnlyForOtherJars() throws IOException {
        Path jar = Files.createFile(folder.resolve("holdfast-cli-1.jar"));
        ClassArchive archive =
                ClassArchive.of(List.of("classes", jar.toString())).orElseThrow();
        assertThat(archive.isAttempted()).isFalse();

        assertThatThrownBy(() -> archive.create(Duration.ZERO)).hasMessageContaining(archive.file() + ".log");

        assertThat(archive.file()).doesNotExist();
        assertThat(archive.isAttempted()).isTrue();
        Files.setLastModifiedTime(jar, FileTime.fromMillis(0));
        assertThat(archive.isAttempted()).isFalse();
    }

    @Test
    void interruptedTraining_isRepeated() throws IOException {
        ClassArchive archive = emptyJarArchive();

        interrupt(archive);

        assertThat(archive.isAttempted()).isFalse();
    }

    @Test
    void interruptedTraining_keepsTheEarlierArchives() throws IOException {
        ClassArchive archive = emptyJarArchive();
        assertThatThrownBy(() -> archive.create(Duration.ZERO)).isInstanceOf(IOException.class);
        Files.createFile(archive.file());

        interrupt(archive);

        assertThat(archive.options("")).contains("-XX:AOTCache=" + archive.file());
    }

    @Test
    void filesOfAKilledTraining_areDeletedByTheNextOne() throws IOException {
        ClassArchive archive = emptyJarArchive();
        TrainingFolder killed = TrainingFolder.create(archive, List.of(archive.file()));
        Files.createFile(killed.path().resolve("recording"));
        Path unfinished = Files.createFile(killed.next(archive.file()));

        interrupt(archive);

        assertThat(killed.path()).doesNotExist();
        assertThat(unfinished).doesNotExist();
    }

    @Test
    void damagedPointer_doesNotStopATraining() throws IOException {
        ClassArchive archive = emptyJarArchive();
        Path pointer = Files.write(Path.of(archive.file() + ".training"), new byte[40]);

        interrupt(archive);

        assertThat(pointer).doesNotExist();
    }

    private ClassArchive emptyJarArchive() throws IOException {
        Path jar = Files.createFile(folder.resolve("holdfast-cli-1.jar"));
        return ClassArchive.of(List.of(jar.toString())).orElseThrow();
    }

    private static void interrupt(ClassArchive archive) {
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> archive.create(Duration.ZERO)).isInstanceOf(InterruptedException.class);
    }
}
