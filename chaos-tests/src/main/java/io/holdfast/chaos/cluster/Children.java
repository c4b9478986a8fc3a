// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.cluster;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * The child processes of this JVM. None outlives it: a shutdown hook kills them. If this JVM is killed without running
 * its hooks, their standard input closes, and they halt by themselves.
 */
public final class Children {
    /** A killed process needs processor time to end, and one at the lowest priority gets little. */
    private static final long KILL_SECONDS = 120;

    private static final Set<Process> RUNNING = ConcurrentHashMap.newKeySet();

    static {
        Runtime.getRuntime()
                .addShutdownHook(new Thread(() -> RUNNING.forEach(Process::destroyForcibly), "kill-children"));
    }

    private Children() {}

    public static Process start(ProcessBuilder builder) {
        try {
            Process process = builder.start();
            RUNNING.add(process);
            return process;
        } catch (IOException e) {
            throw new ClusterFaultException("cannot start a process: " + e.getMessage(), e);
        }
    }

    /** Kills the process with SIGKILL, and waits until it has ended. */
    public static void kill9(Process process) {
        process.destroyForcibly();
        awaitEnd(process, KILL_SECONDS);
    }

    /** Waits until the process has ended, and returns its exit code. */
    static int awaitEnd(Process process, long seconds) {
        try {
            if (!process.waitFor(seconds, TimeUnit.SECONDS)) {
                throw new ClusterFaultException("process " + process.pid() + " still runs after " + seconds + " s");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClusterFaultException("interrupted while process " + process.pid() + " ended", e);
        }
        RUNNING.remove(process);
        return process.exitValue();
    }

    /** Sends a signal that Java has no method for, such as {@code STOP} or {@code CONT}. */
    public static void signal(Process process, String signal) {
        try {
            SystemCommand.run("kill", "-" + signal, Long.toString(process.pid()));
        } catch (IOException e) {
            throw new ClusterFaultException("no signal was sent: " + e.getMessage(), e);
        }
    }

    /**
     * Returns the nodes and clients of the cluster in that folder, whichever process started them, without processes
     * that only read its files.
     */
    static List<ProcessHandle> withMark(String folder) {
        return ProcessHandle.allProcesses()
                .filter(process -> {
                    String line = process.info().commandLine().orElse("");
                    return line.contains("-Dholdfast.data=" + folder) || line.contains("-Dholdfast.chaos=" + folder);
                })
                .filter(process -> process.pid() != ProcessHandle.current().pid())
                .toList();
    }
}
