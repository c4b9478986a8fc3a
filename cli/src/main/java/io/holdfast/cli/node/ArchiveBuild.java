// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.node;

import io.holdfast.server.node.Polling;
import io.holdfast.server.raft.FileTrees;
import io.holdfast.server.warmup.WarmUp;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.rocksdb.util.Environment;

/**
 * One creation of a {@link ClassArchive}. Two JVMs record a training, one as the nodes and one as the commands. Two
 * more then convert the recordings.
 */
final class ArchiveBuild {
    /** Upper bound on the time of the training without its load, and on that of the conversion. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final ClassArchive archive;
    private final Duration load;
    private final List<Process> processes = new ArrayList<>();

    private boolean isCleanedUp;

    /** True once a signal ends this process. The clean-up then kills the training, which is no failure. */
    private volatile boolean isExiting;

    /** @param main the name of the training, whose package uses this one */
    private record Part(Path file, String main, boolean hasProfiles) {}

    /** @param load the duration of the calls from which the profiles come */
    ArchiveBuild(ClassArchive archive, Duration load) {
        this.archive = archive;
        this.load = load;
    }

    void run() throws IOException, InterruptedException {
        Files.writeString(archive.log(), "");
        List<Part> parts = List.of(
                new Part(archive.file(), "io.holdfast.cli.NodeTraining", true),
                new Part(archive.ofCommands(), "io.holdfast.cli.CommandTraining", false));
        Path library = archive.libraries().resolve(libraryName());
        List<Path> files = List.of(library, archive.ofCommands(), archive.file());
        TrainingFolder temporary = TrainingFolder.create(archive, files);
        Path folder = temporary.path();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> cleanUpQuietly(temporary), "training-clean-up"));
        try {
            for (Part part : parts) {
                start(recording(part, folder), part.main(), folder.toString(), String.valueOf(load.toMillis()));
            }
            await(PATIENCE.plus(load));

            for (Part part : parts) {
                start(converting(part, temporary));
            }
            await(PATIENCE);
            unpack(library, temporary.next(library));
            for (Path file : files) {
                FileTrees.syncEntry(temporary.next(file)); // the JVM does not check the content of an archive
                Files.move(temporary.next(file), file, StandardCopyOption.ATOMIC_MOVE);
            }
        } catch (IOException e) {
            if (isExiting) {
                throw new InterruptedException();
            }
            throw e;
        } finally {
            cleanUp(temporary);
        }
    }

    /** Ends the processes, and deletes all temporary files. A later call must not touch those of the next build. */
    private synchronized void cleanUp(TrainingFolder temporary) throws IOException {
        if (!isCleanedUp) {
            isCleanedUp = true;
            processes.forEach(process -> process.destroyForcibly().onExit().join());
            temporary.delete();
        }
    }

    private void cleanUpQuietly(TrainingFolder temporary) {
        isExiting = true;
        try {
            cleanUp(temporary);
        } catch (IOException e) {
            // The process ends, and its caller has interrupted it. The files are temporary.
        }
    }

    /** Keeps the interrupt status. RocksDB waits for a process in its first call, and would clear it. */
    private static String libraryName() {
        boolean wasInterrupted = Thread.interrupted();
        String name = Environment.getJniLibraryFileName("rocksdb");
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
        return name;
    }

    private void unpack(Path library, Path target) throws IOException {
        Files.createDirectories(archive.libraries());
        try (InputStream packed = Environment.class.getResourceAsStream("/" + library.getFileName())) {
            if (packed == null) {
                throw new IOException("the jar of RocksDB has no " + library.getFileName());
            }
            Files.copy(packed, target, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private List<String> recording(Part part, Path folder) {
        List<String> options = new ArrayList<>(List.of(
                "-XX:TieredStopAtLevel=" + (part.hasProfiles() ? 4 : 1),
                "-Xms32m", // both JVMs run at the same time
                "-XX:AOTMode=record",
                "-XX:AOTConfiguration=" + folder.resolve(part.main()),
                "-XX:+UnlockDiagnosticVMOptions",
                part.hasProfiles() ? "-XX:+AOTRecordTraining" : "-XX:-AOTRecordTraining"));
        // A node compiles each method that the training has compiled. The low thresholds of jvm.options add many that
        // only a start calls. A short load needs those thresholds to reach the path of an entry.
        if (load.compareTo(ClassArchive.FULL_TRAINING) >= 0) {
            options.addAll(List.of("-XX:Tier3InvocationThreshold=200", "-XX:Tier0InvokeNotifyFreqLog=7"));
        }
        return options;
    }

    private static List<String> converting(Part part, TrainingFolder temporary) {
        return List.of(
                "-XX:AOTMode=create",
                "-XX:AOTConfiguration=" + temporary.path().resolve(part.main()),
                "-XX:AOTCache=" + temporary.next(part.file()),
                // Machine code in the cache would crash the JVM on a processor with fewer instructions.
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:-AOTAdapterCaching",
                "-XX:-AOTStubCaching");
    }

    private synchronized void start(List<String> step, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(NodeLaunch.java()));
        command.addAll(NodeLaunch.shippedOptions()); // those of the operator may name ports, files or a large heap
        command.addAll(step);
        command.addAll(List.of("-cp", String.join(File.pathSeparator, archive.jars())));
        command.addAll(List.of(arguments));
        ProcessBuilder process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(archive.log().toFile()));
        // These variables have the addresses and credentials of a real cluster.
        process.environment().keySet().removeIf(name -> name.startsWith("HOLDFAST_"));
        process.environment().put(WarmUp.VARIABLE, "off");
        processes.add(process.start());
    }

    private void await(Duration limit) throws IOException, InterruptedException {
        boolean hasEnded =
                Polling.within(limit, () -> hasFailed() || processes.stream().noneMatch(Process::isAlive));
        if (Thread.interrupted() || isExiting) {
            throw new InterruptedException();
        }
        if (!hasEnded || hasFailed()) {
            throw new IOException("the training run has " + (hasEnded ? "failed" : "timed out") + "; its output is in "
                    + archive.log());
        }
    }

    private boolean hasFailed() {
        return processes.stream().anyMatch(process -> !process.isAlive() && process.exitValue() != 0);
    }
}
