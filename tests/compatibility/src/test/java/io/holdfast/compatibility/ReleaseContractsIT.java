// SPDX-License-Identifier: Apache-2.0
package io.holdfast.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the contract tests of each recorded release, from the git history, against the jars of this build. */
@Tag("nightly")
class ReleaseContractsIT {
    /** Tests of the public API, and their fixtures. Those in {@code examples} read the manual of their release. */
    private static final String SOURCES = ".*/io/holdfast/(contract/(?!examples/).*"
            + "|testing/(SessionEnds|Administrator)|jackson/JacksonCodecTest)\\.java";

    private static final String CLASS_PATH = System.getProperty("java.class.path");

    @TempDir
    Path folder;

    static Stream<String> releases() throws IOException {
        return new Recordings(Path.of("releases"))
                .files().stream()
                        .map(file -> file.getParent().getFileName().toString())
                        .filter(release -> release.equals(System.getProperty("release", release)))
                        .distinct();
    }

    @ParameterizedTest
    @MethodSource("releases")
    void contractsOfARelease_holdInThisBuild(String release) throws Exception {
        assumeTrue(Files.exists(Sources.ROOT.resolve(".git")), "the tests of a release are in the git history");
        run(List.of("git", "-C", Sources.ROOT.toString(), "archive", "-o", folder + "/tests.tar", release, "*.java"));
        run(List.of("tar", "-xf", "tests.tar"));
        List<String> compile = new ArrayList<>(List.of(
                tool("javac"),
                "-J-XX:TieredStopAtLevel=1",
                "-proc:none",
                "-parameters",
                "-encoding",
                "UTF-8",
                "-d",
                "classes",
                "-cp",
                CLASS_PATH));
        Sources.files(folder.toString()).stream()
                .map(Path::toString)
                .filter(file -> file.matches(SOURCES))
                .forEach(compile::add);
        run(compile);

        List<String> test = new ArrayList<>(List.of(
                tool("java"),
                "-Xmx1g",
                "-XX:TieredStopAtLevel=1",
                "-Dlogback.configurationFile=" + Sources.ROOT.resolve("conf/logback-tests.xml"),
                "-cp",
                folder.resolve("classes") + File.pathSeparator + CLASS_PATH,
                "org.junit.platform.console.ConsoleLauncher",
                "execute",
                "--scan-classpath=" + folder.resolve("classes"),
                "--fail-if-no-tests",
                "--details=summary",
                "--exclude-tag=nightly"));
        Files.copy(
                Sources.ROOT.resolve("tests/contracts/src/test/resources/junit-platform.properties"),
                folder.resolve("classes/junit-platform.properties"));
        Sources.find("tests/compatibility/corrected-contracts.txt", "(?m)^" + release + " (.+)")
                .forEach(method -> test.add("--exclude-methodname=.*[.$]" + method));
        run(test)
                .lines()
                .filter(line -> line.contains("tests successful"))
                .forEach(line -> System.out.println(release + " " + line));
    }

    private static String tool(String name) {
        return Path.of(System.getProperty("java.home"), "bin", name).toString();
    }

    private String run(List<String> command) throws IOException, InterruptedException {
        Path log = folder.resolve("output");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        // For the JVM that ClassLoaderTest starts: the JDK softly refers to the last record that it has compared.
        builder.environment().put("JDK_JAVA_OPTIONS", "-XX:SoftRefLRUPolicyMSPerMB=0");
        Process process = builder.start();
        try {
            boolean hasSucceeded = process.waitFor(1, TimeUnit.HOURS) && process.exitValue() == 0;
            String output = Files.readString(log, StandardCharsets.ISO_8859_1);
            assertThat(hasSucceeded)
                    .as("success of %s, which printed:%n%s", command.get(0), output)
                    .isTrue();
            return output;
        } finally {
            process.destroyForcibly();
        }
    }
}
