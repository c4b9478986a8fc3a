// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs bin/holdfast with a script as its JVM, which prints its arguments. */
class LauncherTest {
    private Path home;

    @BeforeEach
    void install(@TempDir Path folder) throws IOException {
        home = folder.toRealPath().resolve("with space");
        for (String file :
                List.of("bin/holdfast", "conf/jvm.options", "conf/jvm-24.options", "conf/jvm-linux.options")) {
            write(file, Files.readString(Path.of("..", file)));
        }
        write("lib/holdfast-cli-1.jar", "");
        write("jdk/release", "JAVA_VERSION=\"" + Runtime.version().feature() + ".0.1\"\n");
        Path java = write("jdk/bin/java", "#!/bin/sh\nprintf '%s\\n' 'java.specification.version = 11' \"$@\"\n");
        assertThat(java.toFile().setExecutable(true)).isTrue();
    }

    private Path write(String name, String text) throws IOException {
        Files.createDirectories(home.resolve(name).getParent());
        return Files.writeString(home.resolve(name), text);
    }

    private String launch(String command, String options) throws IOException {
        ProcessBuilder bash = new ProcessBuilder("bash", home + "/bin/holdfast", command).redirectErrorStream(true);
        bash.environment().put("JAVA_HOME", home + "/jdk");
        bash.environment().put("HOLDFAST_JAVA_OPTS", options);
        return String.join("\n", bash.start().inputReader().lines().toList());
    }

    @Test
    void optionsForLinux_mayBeMissing() throws IOException {
        Files.delete(home.resolve("conf/jvm-linux.options"));

        assertThat(launch("node", "")).contains("-Xmx512m").doesNotContain("jvm-linux");
        assertThat(NodeLaunch.readOptions(home.toString())).contains("-Xmx512m");
    }

    @Test
    void version_comesFromTheReleaseFile_orElseFromTheJvm() throws IOException {
        write("jdk/release", "JAVA_VERSION_DATE=\"2025-09-16\"\nJAVA_VERSION=\"25\"\n");
        assertThat(launch("get", "")).contains("--enable-native-access");
        write("jdk/release", "JAVA_VERSION=\"1.8.0_402\"\n");
        assertThat(launch("get", "")).contains("is Java 1.8;");
        write("jdk/release", "");
        assertThat(launch("get", "")).contains("is Java 11;");
        Files.delete(home.resolve("jdk/release"));
        assertThat(launch("get", "")).contains("is Java 11;");
    }

    @Test
    void commands_haveTheModuleOptionsOfTheTraining() throws IOException {
        write("jdk/release", "JAVA_VERSION=\"25\"\n");
        List<String> trained =
                launch("node", "").lines().filter(line -> line.startsWith("--")).toList();
        for (String command : List.of("get", "lock")) {
            assertThat(launch(command, "").lines().filter(line -> line.startsWith("--")))
                    .containsExactlyInAnyOrderElementsOf(trained);
        }
    }

    @Test
    void archives_areUsedOnlyWithTheirJars_andWithoutConflictingOptions() throws IOException {
        Path jar = write("lib/other.jar", "1");
        FileTime time = Files.getLastModifiedTime(jar);
        ClassArchive archive = ClassArchive.of(List.of(home + "/lib/holdfast-cli-1.jar", jar.toString()))
                .orElseThrow();
        assertThatThrownBy(archive::create).isInstanceOf(IOException.class);
        Files.createFile(archive.file());
        Files.createFile(archive.ofCommands());

        assertThat(launch("node", "")).contains(archive.options("")).contains("=" + archive.file());
        assertThat(launch("get", "")).contains("=" + archive.ofCommands());
        assertUnused(archive, "-Xshare:off");
        Files.setLastModifiedTime(jar, FileTime.fromMillis(0));
        assertUnused(archive, "");
        Files.setLastModifiedTime(Files.writeString(jar, "22"), time);
        assertUnused(archive, "");
        assertThatThrownBy(archive::create).isInstanceOf(IOException.class);
        assertUnused(archive, "");
        assertThat(archive.ofCommands()).doesNotExist();
    }

    private void assertUnused(ClassArchive archive, String options) throws IOException {
        assertThat(archive.options(options)).isEmpty();
        assertThat(launch("node", options))
                .endsWith("Main\nnode")
                .doesNotContain(archive.file().toString());
    }
}
