// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * AOT caches of a node and of the commands, with which both start faster. They have linked classes and the profiles of
 * methods.
 *
 * <p>An archive fits one JVM and one list of jars, so a release cannot contain it. A JVM ignores the archive of another
 * one. But Java 25.0.3 runs the archived classes of a jar that has changed (JDK-8377932). So a key lists the jars, and
 * both this class and {@code bin/holdfast} compare it. The files are beside the jar of this class, so only users who
 * can replace that jar can replace them.
 *
 * @param file the archive of a node
 * @param jars the start of the class path of a node; an archive cannot contain classes from folders
 */
record ClassArchive(Path file, List<String> jars) {
    /** Duration of the training's load while a user waits for a start. It loads the classes, but gives few profiles. */
    static final Duration SHORT_TRAINING = Duration.ofSeconds(4);

    /** Duration in which two cores optimize the common calls. The archive has only profiles of optimized methods. */
    static final Duration FULL_TRAINING = Duration.ofMinutes(1);

    /** Options with which the operator decides about archives. The JVM refuses some of them beside an AOT cache. */
    private static final Pattern OWN_CHOICE = Pattern.compile("-Xshare|-XX:(Shared|AOT|ArchiveClasses|DumpLoaded)");

    /** Returns the archives for a class path; empty if this class is not in one of its jars. */
    static Optional<ClassArchive> of(List<String> classPath) {
        List<String> jars =
                classPath.stream().filter(entry -> entry.endsWith(".jar")).toList();
        return jars.stream()
                .map(Path::of)
                .filter(jar -> String.valueOf(jar.getFileName()).startsWith("holdfast-cli-"))
                .findFirst()
                .map(jar -> new ClassArchive(jar.toAbsolutePath().resolveSibling("node.aot"), jars));
    }

    /** Returns the usual time of {@link #create} on two cores. */
    static long secondsOfBuild(Duration training) {
        return training.toSeconds() + 30;
    }

    Path ofCommands() {
        return file.resolveSibling("commands.aot");
    }

    /** Returns the folder with the native library of RocksDB, which a node would otherwise unpack at each start. */
    Path libraries() {
        return Path.of(file + ".lib");
    }

    Path log() {
        return Path.of(file + ".log");
    }

    /** Returns the options with which a node uses its archive; none if it is stale, or conflicts with the others. */
    List<String> options(String otherOptions) {
        if (!Files.isReadable(file)
                || !isAttempted()
                || OWN_CHOICE.matcher(otherOptions).find()) {
            return List.of();
        }
        return List.of("-XX:AOTCache=" + file, "-Xlog:aot*=off", "-Djava.library.path=" + libraries());
    }

    /** Returns whether the last attempt to create the archives was for this JVM and these jars. */
    boolean isAttempted() {
        try {
            return Files.readString(keyFile()).equals(key());
        } catch (IOException e) {
            return false;
        }
    }

    private Path keyFile() {
        return Path.of(file + ".key");
    }

    /** Returns a line for the JVM, and for each jar the line that {@code stat} prints in {@code bin/holdfast}. */
    private String key() throws IOException {
        StringBuilder key = new StringBuilder(System.getProperty("java.home") + " " + Runtime.version() + "\n");
        for (String jar : jars) {
            long seconds = Files.getLastModifiedTime(Path.of(jar)).to(TimeUnit.SECONDS);
            key.append(Files.size(Path.of(jar)) + " " + seconds + " " + jar + "\n");
        }
        return key.toString();
    }

    /** Returns whether this process may replace the archives. */
    boolean isWritable() {
        return Files.isWritable(file.resolveSibling("."));
    }

    /**
     * Waits for the lock that {@link #create} needs.
     *
     * @param whenTaken is run once if another process holds it
     * @return null if that process has not released it in time
     */
    @Nullable
    StartLock lock(Duration patience, Runnable whenTaken) {
        return StartLock.acquire(Path.of(file + ".lock"), System.nanoTime() + patience.toNanos(), whenTaken);
    }

    /**
     * Replaces the archives; see {@link ArchiveBuild}. Processes that run keep the earlier files. Only a success or a
     * failure counts as an attempt, so the next start repeats one that was interrupted or killed.
     */
    void create(Duration training) throws IOException, InterruptedException {
        String key = key();
        if (!isAttempted()) {
            Files.deleteIfExists(keyFile());
            Files.deleteIfExists(file);
            Files.deleteIfExists(ofCommands());
        }
        try {
            new ArchiveBuild(this, training).run();
        } catch (IOException e) {
            Files.writeString(keyFile(), key); // or each later start would wait for the same failure
            throw e;
        }
        Files.writeString(keyFile(), key);
    }
}
