// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.node;

import io.holdfast.server.raft.FileTrees;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Archive of the classes of a node, for the class data sharing of the JVM. With it, a node starts and takes over as the
 * leader with less processor time.
 *
 * <p>An archive fits one JVM and one list of jars, so a release cannot contain it. The JVM ignores an archive that does
 * not fit. The file is beside the jar of this class, where {@code bin/holdfast node} finds it. So only users who can
 * replace that jar can replace the archive.
 *
 * @param jars the start of the class path of a node; an archive cannot contain classes from folders
 */
record ClassArchive(Path file, List<String> jars) {
    private static final long TRAINING_SECONDS = 120;

    /** Returns the archive for a class path; empty if this class is not in one of its jars. */
    static Optional<ClassArchive> of(List<String> classPath) {
        List<String> jars =
                classPath.stream().filter(entry -> entry.endsWith(".jar")).toList();
        return jars.stream()
                .map(Path::of)
                .filter(jar -> String.valueOf(jar.getFileName()).startsWith("holdfast-cli-"))
                .findFirst()
                .map(jar -> new ClassArchive(jar.toAbsolutePath().resolveSibling("node.jsa"), jars));
    }

    /** Returns whether the last attempt to create the archive was for this JVM and these jars. */
    boolean isAttempted() throws IOException {
        return Files.exists(beside(".key")) && Files.readString(beside(".key")).equals(key());
    }

    private String key() throws IOException {
        StringBuilder key = new StringBuilder(System.getProperty("java.home") + " " + Runtime.version() + "\n");
        for (String jar : jars) {
            key.append(jar)
                    .append(' ')
                    .append(Files.getLastModifiedTime(Path.of(jar)))
                    .append('\n');
        }
        return key.toString();
    }

    /**
     * Runs {@link ArchiveTraining} in another JVM, and replaces the archive. Takes about 10 s. Nodes that run keep the
     * earlier file.
     */
    void create() throws IOException, InterruptedException {
        Files.writeString(beside(".key"), key()); // first, so that a failure does not delay every later start
        Path next = beside("." + ProcessHandle.current().pid());
        Path folder = Files.createTempDirectory("holdfast-training-");
        Process training = new ProcessBuilder(
                        NodeLaunch.java(),
                        "-XX:ArchiveClassesAtExit=" + next,
                        "-XX:TieredStopAtLevel=1",
                        "-Xmx512m",
                        "-Dlogback.configurationFile=io/holdfast/conf/logback-node.xml",
                        "-cp",
                        String.join(File.pathSeparator, jars),
                        ArchiveTraining.class.getName(),
                        folder.toString())
                .redirectErrorStream(true)
                .redirectOutput(beside(".log").toFile())
                .start();
        try {
            if (!training.waitFor(TRAINING_SECONDS, TimeUnit.SECONDS) || training.exitValue() != 0) {
                throw new IOException("the training run has failed; its output is in " + beside(".log"));
            }
            FileTrees.syncEntry(next); // the JVM does not check the content of an archive
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            training.destroyForcibly().waitFor();
            FileTrees.delete(folder);
            Files.deleteIfExists(next);
        }
    }

    private Path beside(String suffix) {
        return Path.of(file + suffix);
    }
}
