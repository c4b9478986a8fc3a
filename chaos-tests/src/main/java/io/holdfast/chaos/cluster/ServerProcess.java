// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.cluster;

import io.holdfast.cli.node.NodeLaunch;
import io.holdfast.server.config.MemberConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One node of a {@link ProcessCluster}. Its folder remains while its processes start and end. */
final class ServerProcess {
    /** Maximum time of an orderly stop. It takes up to five seconds, and longer on a busy machine. */
    private static final long STOP_SECONDS = 15;

    private static final int SHOWN_LINES = 30;

    private final MemberConfig member;
    private final Path config;
    private final ClusterPlan plan;
    private final NodeHost host;
    private final Path output;
    private @Nullable Process process;

    ServerProcess(Path config, ClusterPlan plan, MemberConfig member, NodeHost host) {
        this.config = config;
        this.plan = plan;
        this.member = member;
        this.host = host;
        this.output = config.resolveSibling(member.name() + ".log");
    }

    MemberConfig member() {
        return member;
    }

    /** Returns the file with the output of all its processes. */
    Path output() {
        return output;
    }

    void start() {
        if (process != null) {
            throw new ClusterFaultException(member.name() + " already runs");
        }
        NodeLaunch.prepare(System.err::println);
        NodeLaunch launch = new NodeLaunch(config, member).whileStdinOpen();
        plan.jvmOptions().forEach(launch::option);
        String[] prefix = host.prefix().toArray(String[]::new);
        ProcessBuilder builder = launch.process(prefix)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()));
        builder.environment().putAll(plan.environment().apply(member));
        process = Children.start(builder);
    }

    boolean isDown() {
        return process == null;
    }

    /**
     * Checks that the process has not ended by itself.
     *
     * @throws ClusterFaultException if it has; the message contains the end of its log
     */
    void requireAlive() {
        if (hasEndedByItself()) {
            throw new ClusterFaultException(member.name() + " " + condition() + "; its log ends with\n" + lastLines());
        }
    }

    /** Returns the condition of its process in words. */
    String condition() {
        if (process == null) {
            return "is down";
        }
        return process.isAlive() ? "runs" : "ended by itself with code " + process.exitValue();
    }

    /** Returns whether its process has ended by itself. */
    boolean hasEndedByItself() {
        return process != null && !process.isAlive();
    }

    /** Kills the process with SIGKILL without waiting for its end, unlike {@link #kill9}. */
    void beginKill9() {
        running().destroyForcibly();
    }

    void kill9() {
        Children.kill9(running());
        process = null;
    }

    /** Stops the process with SIGTERM, and returns its exit code. */
    int terminate() {
        Process running = running();
        // Process.destroy() would also close the node's standard input, which halts it.
        running.toHandle().destroy();
        int code = Children.awaitEnd(running, STOP_SECONDS);
        process = null;
        return code;
    }

    void signal(String signal) {
        Children.signal(running(), signal);
    }

    /** Makes the process write its stacks into its log, unless it ends meanwhile, as after a refused start. */
    void dumpThreads() {
        try {
            signal("QUIT");
        } catch (ClusterFaultException e) {
            if (!hasEndedByItself()) {
                throw e;
            }
        }
    }

    /** Removes its data, like a broken disk. */
    void wipe() {
        if (process != null) {
            throw new ClusterFaultException(member.name() + " runs; kill it before its data is wiped");
        }
        deleteTree(member.data());
    }

    private Process running() {
        if (process == null) {
            throw new ClusterFaultException(member.name() + " does not run");
        }
        return process;
    }

    String lastLines() {
        try {
            List<String> lines = Files.readAllLines(output);
            return String.join("\n", lines.subList(Math.max(0, lines.size() - SHOWN_LINES), lines.size()));
        } catch (IOException e) {
            return "(" + output + " cannot be read: " + e.getMessage() + ")";
        }
    }

    static void deleteTree(Path folder) {
        if (!Files.exists(folder)) {
            return;
        }
        try (Stream<Path> paths = Files.walk(folder)) {
            for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(path);
            }
        } catch (IOException e) {
            throw new ClusterFaultException("cannot remove " + folder + ": " + e.getMessage(), e);
        }
    }
}
