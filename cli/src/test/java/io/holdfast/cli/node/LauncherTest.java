// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.server.raft.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
        return launch(command, Map.of("HOLDFAST_JAVA_OPTS", options));
    }

    private String launch(String command, Map<String, String> variables) throws IOException {
        ProcessBuilder bash = new ProcessBuilder("bash", home + "/bin/holdfast", command).redirectErrorStream(true);
        bash.environment().put("JAVA_HOME", home + "/jdk");
        bash.environment().keySet().removeIf(name -> name.matches(".*JAVA.*OPT.*"));
        bash.environment().putAll(variables);
        return String.join("\n", bash.start().inputReader().lines().toList());
    }

    @ParameterizedTest
    @CsvSource({
        "HOLDFAST_MEMORY, 1.5Gi, -Xms384m -Xmx768m",
        "HOLDFAST_MEMORY, 512MiB, -Xms128m -Xmx256m",
        "HOLDFAST_MEMORY, 100MiB, write at least 512MiB",
        "HOLDFAST_JAVA_OPTS, -Xmx200m, -Xms200m -Xmx200m -cp",
        "_JAVA_OPTIONS, -Xms1g, -Xms1g -Xmx1g -cp"
    })
    void heapOfANode_followsTheEnvironment(String variable, String value, String expected) throws IOException {
        assertThat(launch("node", Map.of(variable, value)).replace('\n', ' ')).contains(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "get, JAVA_TOOL_OPTIONS, -XX:+UseG1GC -Xms512m -XX:+UseLargePages -XX:+PrintCommandLineFlags",
        "get, _JAVA_OPTIONS, -XX:+UseParallelGC -Xms512m -Xlog:gc",
        "get, JDK_JAVA_OPTIONS, --show-version",
        "lock, JDK_JAVA_OPTIONS, -XX:+UseG1GC -verbose:gc -XX:+UseLargePages",
        "lock, JAVA_TOOL_OPTIONS, -XX:+PrintGCDetails"
    })
    void standardOutput_hasOnlyTheData_whateverTheOptions(String command, String variable, String options)
            throws IOException {
        write("jdk/bin/java", """
                #!/usr/bin/env bash
                for each; do [[ $each == */lib/* ]] && all+=("$CLASSPATH") || all+=("$each"); done
                exec "$REAL_JAVA" "${all[@]}"
                """);
        ProcessBuilder bash = new ProcessBuilder("bash", home + "/bin/holdfast", command, "--version")
                .redirectError(home.resolve("errors").toFile());
        bash.environment()
                .putAll(Map.of(
                        "JAVA_HOME",
                        home + "/jdk",
                        "REAL_JAVA",
                        NodeLaunch.java(),
                        "CLASSPATH",
                        System.getProperty("java.class.path"),
                        variable,
                        options));

        assertThat(bash.start().inputReader().lines().toList())
                .as("output with the errors %s", Files.readString(home.resolve("errors")))
                .singleElement()
                .asString()
                .startsWith("holdfast ");
    }

    @ParameterizedTest
    @CsvSource({"bin/holdfast, node, io.holdfast.cli.Main, 1", "bench/run, keys, io.holdfast.bench.Main, 2"})
    @EnabledOnOs(OS.LINUX)
    @Timeout(60)
    void secondLauncher_waitsForTheBuildOfANode(String script, String command, String main, int builds)
            throws Exception {
        FileTrees.delete(home.resolve("lib"));
        write("bench/run", Files.readString(Path.of("../bench/run")));
        Files.copy(home.resolve("jdk/bin/java"), home.resolve("jdk/bin/javac"));
        Path maven = write("tools/mvn", """
                #!/bin/sh
                echo build >>builds
                until [ -e may-end ]; do sleep 0.01; done
                mkdir -p cli/target/lib cli/target/classes chaos-tests/target/lib chaos-tests/target/classes
                """);
        assertThat(maven.toFile().setExecutable(true)).isTrue();
        ProcessBuilder node = new ProcessBuilder("bash", home + "/bin/holdfast", "node").redirectErrorStream(true);
        node.environment().put("JAVA_HOME", home + "/jdk");
        node.environment().merge("PATH", home + "/tools:", (rest, tools) -> tools + rest);

        Process first = node.start();
        Process second;
        try {
            assertThat(first.inputReader().readLine()).startsWith("Building Holdfast");
            second = node.command("bash", home + "/" + script, command).start();
            assertThat(second.inputReader().readLine()).startsWith("Waiting for another build");
        } finally {
            write("may-end", "");
        }

        assertThat(first.inputReader().lines()).contains("io.holdfast.cli.Main");
        assertThat(second.inputReader().lines()).contains(main);
        assertThat(Files.readAllLines(home.resolve("builds"))).hasSize(builds);
    }

    @Test
    void optionsForLinux_mayBeMissing() throws IOException {
        Files.delete(home.resolve("conf/jvm-linux.options"));

        assertThat(launch("node", "")).contains("-Xmx512m").doesNotContain("jvm-linux");
        assertThat(NodeLaunch.readOptions(home.toString())).contains("-Xmx512m");
    }

    @ParameterizedTest
    @CsvSource({"lock", "elect", "register"})
    void commandWithAProgram_canPassOnAllSignals(String command) throws IOException {
        assertThat(launch(command, "")).contains("--add-opens=java.base/jdk.internal.misc=");
    }

    @Test
    void commands_haveTheOptionsThatTheirArchiveRequires() throws IOException {
        List<String> required = NodeLaunch.shippedOptions().stream()
                .filter(option -> option.matches("--[a-z].*|-XX:.?(TypeProfile|BciProfile|SpecTrap|UseCompact).*"))
                .toList();

        assertThat(launch("get", "").lines()).containsAll(required);
    }

    @Test
    void ownFileForTheLogOfCollections_isKept() throws IOException {
        assertThat(launch("lock", Map.of("JAVA_TOOL_OPTIONS", "-verbose:gc -Xloggc:gc.log")))
                .contains("io.holdfast.cli.Main")
                .doesNotContain("-Xloggc:stderr");
    }

    @Test
    void version_comesFromTheReleaseFile_orElseFromTheJvm() throws IOException {
        write("jdk/release", "JAVA_VERSION_DATE=\"2025-09-16\"\nJAVA_VERSION=\"25\"\n");
        assertThat(launch("get", "")).contains("--enable-native-access");
        write("jdk/release", "JAVA_VERSION=\"24.0.2\"\n");
        assertThat(launch("get", "")).contains("is Java 24; install a JDK 25 or later");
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
        assertThatThrownBy(() -> archive.create(Duration.ZERO)).isInstanceOf(IOException.class);
        Files.createFile(archive.file());
        Files.createFile(archive.ofCommands());

        assertThat(launch("node", "")).contains(archive.options("")).contains("=" + archive.file());
        assertThat(launch("get", "")).contains("=" + archive.ofCommands());
        assertUnused(archive, "-Xshare:off");
        Files.setLastModifiedTime(jar, FileTime.fromMillis(0));
        assertUnused(archive, "");
        Files.setLastModifiedTime(Files.writeString(jar, "22"), time);
        assertUnused(archive, "");
        assertThatThrownBy(() -> archive.create(Duration.ZERO)).isInstanceOf(IOException.class);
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
