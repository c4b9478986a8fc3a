// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.node;

import io.holdfast.protocol.text.TextInput;
import io.holdfast.server.config.MemberConfig;
import io.holdfast.server.remote.CommandFailedException;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Creates the command of a node's process, for {@code up}, for the chaos tests and for the demo. */
public final class NodeLaunch {
    /** Name of the entry point. This package does not depend on the class itself, which uses this package. */
    private static final String MAIN = "io.holdfast.cli.Main";

    private static final String CONF = "/io/holdfast/conf/";
    private static final int OPTIONS_BYTES = 1 << 20;

    private final Path config;
    private final MemberConfig member;
    private final List<String> options = new ArrayList<>();
    private final List<String> arguments = new ArrayList<>();

    public NodeLaunch(Path config, MemberConfig member) {
        this.config = config.toAbsolutePath().normalize();
        this.member = member;
    }

    /** Adds an option for the JVM. It overrides those in conf/jvm.options. */
    public NodeLaunch option(String option) {
        options.add(option);
        return this;
    }

    /** Writes the log to a file instead of standard output. */
    public NodeLaunch logTo(Path file) {
        return option("-Dholdfast.log.to=file").option("-Dholdfast.log=" + file);
    }

    /**
     * Makes the node halt when the standard input of the returned process is closed, for example because this process
     * has ended.
     */
    public NodeLaunch whileStdinOpen() {
        arguments.add("--while-stdin-open");
        return this;
    }

    /** Returns the arguments that identify the process of this node among all processes. */
    static List<String> identifyingArguments(MemberConfig member) {
        return List.of(MAIN, "-Dholdfast.data=" + member.data());
    }

    /**
     * Returns the process to start. It uses the JVM and the class path of this process.
     *
     * @param prefix command that runs the node, for example {@code setsid}; usually empty
     */
    public ProcessBuilder process(String... prefix) {
        List<String> command = new ArrayList<>(List.of(prefix));
        command.add(java());
        command.add("-Dholdfast.data=" + member.data());
        command.addAll(readOptions(System.getProperty("holdfast.home"))); // an operator may have edited the files there
        command.addAll(options);
        String more = System.getenv("HOLDFAST_JAVA_OPTS");
        if (more != null && !more.isBlank()) {
            command.addAll(List.of(more.strip().split("\\s+")));
        }
        Set<String> classPath = new LinkedHashSet<>();
        ClassArchive.of(classPath()).ifPresent(archive -> {
            String others =
                    String.join(" ", command) + System.getenv("JAVA_TOOL_OPTIONS") + System.getenv("JDK_JAVA_OPTIONS");
            if (command.addAll(prefix.length + 1, archive.options(others))) {
                classPath.addAll(archive.jars());
            }
        });
        classPath.addAll(classPath());
        command.addAll(List.of(MAIN, "node", "--config", config.toString(), "--node", member.name()));
        command.addAll(arguments);
        ProcessBuilder process = new ProcessBuilder(command);
        // The class path is passed in the environment, because as an argument it would hide the others in the output of
        // `ps`.
        process.environment().put("CLASSPATH", String.join(File.pathSeparator, classPath));
        return process;
    }

    /**
     * Creates the archives of classes with which nodes and commands start faster, unless this was attempted before.
     * Blocks for about half a minute then.
     */
    public static void prepare(Consumer<String> report) {
        prepare(report, ClassArchive.SHORT_TRAINING);
    }

    /** Does the same as {@link #prepare} with the training of {@code holdfast prepare}. Blocks a minute longer. */
    public static void prepareFully(Consumer<String> report) {
        prepare(report, ClassArchive.FULL_TRAINING);
    }

    private static void prepare(Consumer<String> report, Duration training) {
        ClassArchive archive = ClassArchive.of(classPath()).orElse(null);
        if (archive == null || !archive.isWritable() || archive.isAttempted()) {
            return;
        }
        try (StartLock lock = archive.lock(Duration.ZERO, () -> {})) {
            if (lock != null && !archive.isAttempted()) {
                report.accept("archiving classes once, so that nodes and commands start faster; this takes about "
                        + ClassArchive.secondsOfBuild(training) + " s");
                archive.create(training);
            }
        } catch (IOException | CommandFailedException e) {
            // Nodes also run without an archive. `holdfast prepare` reports the cause.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    static String java() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    static List<String> classPath() {
        return List.of(System.getProperty("java.class.path").split(File.pathSeparator));
    }

    /** Returns the JVM options of a node as the release has them. */
    static List<String> shippedOptions() {
        return readOptions(null);
    }

    static List<String> readOptions(@Nullable String home) {
        List<String> all = new ArrayList<>(read(home, "jvm.options"));
        all.addAll(read(home, "jvm-24.options"));
        // An operator may have kept the folder of an earlier release, which lacks this file.
        boolean exists = home == null || Files.exists(Path.of(home, "conf", "jvm-linux.options"));
        if (exists && "Linux".equals(System.getProperty("os.name"))) {
            all.addAll(read(home, "jvm-linux.options"));
        }
        return all;
    }

    private static List<String> read(@Nullable String home, String name) {
        try (InputStream in = home == null
                ? NodeLaunch.class.getResourceAsStream(CONF + name)
                : Files.newInputStream(Path.of(home, "conf", name))) {
            if (in == null) {
                throw new IllegalStateException("not on the class path: " + CONF + name);
            }
            return TextInput.decode(TextInput.bytes(in, OPTIONS_BYTES))
                    .lines()
                    .map(String::strip)
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
