// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.node;

import io.holdfast.server.config.ClusterConfig;
import io.holdfast.server.config.ConfigException;
import io.holdfast.server.config.Endpoint;
import io.holdfast.server.config.MemberConfig;
import io.holdfast.server.remote.CommandFailedException;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Node on this machine that {@code up} starts and {@code down} stops. Beside its data folder {@code n1} are its log
 * {@code n1.log}, other output of its process {@code n1.out}, the process id {@code n1.pid}, and {@code n1.lock}, which
 * {@code up} locks while it starts the node.
 */
final class LocalNode {
    private static final int SHOWN_LINES = 12;
    private static final long NO_PID = -1;

    private final Path config;
    private final MemberConfig member;

    LocalNode(Path config, MemberConfig member) {
        this.config = config;
        this.member = member;
    }

    MemberConfig member() {
        return member;
    }

    String name() {
        return member.name();
    }

    /**
     * Returns whether the addresses of the node belong to this machine. Other nodes must be started on their own
     * machines.
     */
    boolean isHere() {
        return isHere(member.raft().isWildcard() ? member.advertised().raft() : member.raft());
    }

    /** Returns whether the configuration has this node, and on this machine. */
    static boolean isHere(ClusterConfig config, String node) {
        return config.member(node)
                .filter(member -> new LocalNode(config.file(), member).isHere())
                .isPresent();
    }

    private static boolean isHere(Endpoint endpoint) {
        try {
            InetAddress address = InetAddress.getByName(endpoint.host());
            return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Returns the process that {@code up} started, if it still runs. Ignores a process id that now belongs to another
     * program.
     */
    Optional<ProcessHandle> process() {
        long pid = recordedPid();
        return pid == NO_PID
                ? Optional.empty()
                : ProcessHandle.of(pid).filter(ProcessHandle::isAlive).filter(this::isOurs);
    }

    private long recordedPid() {
        try {
            return Long.parseLong(Files.readString(beside(".pid")).strip());
        } catch (IOException | NumberFormatException e) {
            return NO_PID; // there is no process id, or it cannot be read
        }
    }

    private boolean isOurs(ProcessHandle process) {
        String command = process.info().commandLine().orElse("") + " ";
        return NodeLaunch.identifyingArguments(member).stream().allMatch(argument -> command.contains(argument + " "));
    }

    /**
     * Waits for the lock that a program must hold to start the node.
     *
     * @param deadline by {@link System#nanoTime}
     * @throws CommandFailedException if another {@code up} holds it until then
     */
    StartLock lockForStart(long deadline) {
        makeFolder();
        StartLock lock = StartLock.acquire(
                beside(".lock"),
                deadline,
                () -> System.err.println(
                        "another `holdfast up` is starting " + name() + "; waiting until it has" + " finished"));
        if (lock == null) {
            throw new CommandFailedException("another `holdfast up` is starting " + name()
                    + ", and has not finished in time; wait for it or stop it, and run `holdfast up` again");
        }
        return lock;
    }

    /**
     * Starts the node, so that it continues after the end of this process and of its terminal. The caller must hold the
     * lock.
     */
    Process start() {
        try {
            Process process = new NodeLaunch(config, member)
                    .logTo(beside(".log"))
                    .process(detaching())
                    .redirectInput(new File("/dev/null"))
                    .redirectErrorStream(true)
                    .redirectOutput(beside(".out").toFile())
                    .start();
            Files.writeString(beside(".pid"), process.pid() + "\n");
            return process;
        } catch (IOException e) {
            throw new CommandFailedException(name() + " cannot be started: " + e.getMessage(), e);
        }
    }

    private void makeFolder() {
        Path folder = beside("").getParent();
        try {
            Files.createDirectories(folder);
        } catch (IOException e) {
            throw new ConfigException(
                    "nodes." + name() + ".data: the folder " + folder + " cannot be created (" + e
                            + "); create it, or configure another folder",
                    e);
        }
    }

    /**
     * Returns the command that starts the node in its own session, so that Ctrl-C and a closed terminal do not stop it.
     * Both commands keep the process id.
     */
    private static String detaching() {
        String path = Optional.ofNullable(System.getenv("PATH")).orElse("");
        boolean setsid = Arrays.stream(path.split(File.pathSeparator))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, "setsid")));
        return setsid ? "setsid" : "nohup";
    }

    /** Waits for the end of the process, and then deletes its process id, unless another one was stored meanwhile. */
    boolean awaitEnd(ProcessHandle process, long millis) {
        try {
            process.onExit().get(millis, TimeUnit.MILLISECONDS);
            if (recordedPid() == process.pid()) {
                Files.deleteIfExists(beside(".pid"));
            }
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailedException("interrupted while " + name() + " was stopping", e);
        } catch (ExecutionException | IOException e) {
            throw new CommandFailedException(name() + " was stopped, but: " + e.getMessage(), e);
        }
    }

    /** Returns the last output of the process, which probably has the reason why it did not start. */
    String lastOutput() {
        String out = tail(beside(".out"));
        return out.isEmpty() ? tail(log()) : out;
    }

    Path log() {
        return beside(".log");
    }

    private static String tail(Path file) {
        try {
            List<String> lines = Files.readAllLines(file);
            return String.join("\n", lines.subList(Math.max(0, lines.size() - SHOWN_LINES), lines.size()))
                    .strip();
        } catch (IOException e) {
            return "";
        }
    }

    private Path beside(String suffix) {
        Path data = member.data();
        return data.resolveSibling(data.getFileName() + suffix);
    }
}
