// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.chaos.cluster.Children;
import io.holdfast.chaos.cluster.SystemCommand;
import io.holdfast.server.raft.FileTrees;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;

/** The node and the client of a release, built from the git history. */
record ReleaseBuild(Path folder) {
    /** Only a repository with the whole history of the project has this commit. */
    private static final String FIRST_COMMIT = "62939acf516a577e27453d03e08239e11468c82f";

    private static final long BUILD_MINUTES = 20;

    /**
     * Builds the commit in a folder below the cache, unless a complete build is there. Skips the test if the repository
     * does not have the history.
     */
    static ReleaseBuild of(String commit, Path repository, Path cache) throws IOException, InterruptedException {
        ReleaseBuild build = new ReleaseBuild(cache.resolve(commit).toAbsolutePath());
        Path complete = build.folder.resolve("complete");
        if (!Files.exists(complete)) {
            assumeHistory(commit, repository);
            long began = System.nanoTime();
            build.extract(commit, repository);
            build.runMaven();
            Files.createFile(complete);
            System.out.printf("built %s in %d ms%n", commit, (System.nanoTime() - began) / 1_000_000);
        }
        return build;
    }

    /** Returns the class path of a node. */
    String nodeClassPath() {
        return folder.resolve("cli/target/*") + File.pathSeparator + folder.resolve("cli/target/lib/*");
    }

    /** Returns the class path that users of the client get: the relocated jar, and the API of SLF4J. */
    String clientClassPath() throws IOException {
        return jar("client/target", "holdfast-client") + File.pathSeparator + jar("cli/target/lib", "slf4j-api");
    }

    private Path jar(String place, String artifact) throws IOException {
        try (DirectoryStream<Path> found = Files.newDirectoryStream(folder.resolve(place), artifact + "-*.jar")) {
            List<Path> jars = new ArrayList<>();
            found.forEach(jars::add);
            assertThat(jars).as("%s in %s", artifact, folder.resolve(place)).hasSize(1);
            return jars.get(0);
        }
    }

    private static void assumeHistory(String commit, Path repository) throws IOException {
        if (!Files.exists(repository.resolve(".git"))) {
            skip(commit, repository + " is not a git repository. Use a clone.");
        }
        try {
            SystemCommand.run("git", "--version");
        } catch (IOException e) {
            skip(commit, "git does not run. Install it. " + e.getMessage());
        }
        // If the history is there, a missing commit is a wrong name, which must fail.
        if (!has(repository, commit) && !has(repository, FIRST_COMMIT)) {
            skip(commit, repository + " lacks the history. In a shallow clone, run `git fetch --unshallow`.");
        }
    }

    private static boolean has(Path repository, String commit) throws IOException {
        return SystemCommand.run(
                        "git", "-C", repository.toString(), "rev-list", "--ignore-missing", "--no-walk", commit, "--")
                .contains(commit);
    }

    private static void skip(String commit, String reason) {
        Assumptions.abort("Skipped, because release " + commit + " cannot be built: " + reason);
    }

    private void extract(String commit, Path repository) throws IOException {
        FileTrees.delete(folder);
        Path archive = Files.createDirectories(folder).resolve("sources.tar");
        SystemCommand.run("git", "-C", repository.toString(), "archive", "--output", archive.toString(), commit);
        SystemCommand.run("tar", "-xf", archive.toString(), "-C", folder.toString());
        Files.delete(archive);
    }

    private void runMaven() throws IOException, InterruptedException {
        Path log = folder.resolve("build.log");
        ProcessBuilder builder = new ProcessBuilder(mavenCommand())
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Process maven = Children.start(builder);
        try {
            boolean ended = maven.waitFor(BUILD_MINUTES, TimeUnit.MINUTES);
            if (!ended || maven.exitValue() != 0) {
                throw new IOException("%s in %s %s:%n%s"
                        .formatted(
                                String.join(" ", builder.command()),
                                folder,
                                ended ? "failed" : "did not end in " + BUILD_MINUTES + " minutes",
                                Files.readString(log, StandardCharsets.ISO_8859_1)));
            }
        } finally {
            Children.kill9(maven);
        }
    }

    /** Uses the Maven and the settings of the running build, which the pom passes on. Without them, uses the PATH. */
    private static List<String> mavenCommand() {
        String home = System.getProperty("build.maven.home");
        List<String> command = new ArrayList<>();
        command.add(home == null ? "mvn" : Path.of(home, "bin", "mvn").toString());
        String repository = System.getProperty("build.maven.repository");
        if (repository != null) {
            command.add("-Dmaven.repo.local=" + repository);
        }
        String settings = System.getProperty("build.maven.settings");
        if (settings != null && Files.exists(Path.of(settings))) {
            command.addAll(List.of("--settings", settings));
        }
        if ("offline=true".equals(System.getProperty("build.maven.mode"))) {
            command.add("--offline");
        }
        // Not `install`: the release may have the same Maven version as this build, and would replace its artifacts.
        command.addAll(List.of("-B", "-q", "-T2", "-Pquick", "-DskipTests", "-pl", "cli", "-am", "package"));
        return command;
    }
}
