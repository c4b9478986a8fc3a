// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.object;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Process that must not outlive a lock. */
final class ChildProcess {
    private final Process process;
    private final Duration killAfter;

    /** The descendants at the time of a signal. If the signal ends the process, they cannot be found any more. */
    private final Set<ProcessHandle> noted = ConcurrentHashMap.newKeySet();

    /**
     * Wraps a process that was started.
     *
     * @param killAfter time between SIGTERM and SIGKILL
     */
    ChildProcess(Process process, Duration killAfter) {
        this.process = process;
        this.killAfter = killAfter;
    }

    ProcessHandle handle() {
        return process.toHandle();
    }

    CompletableFuture<Process> onExit() {
        return process.onExit();
    }

    /** Has the current descendants stopped when the process ends. */
    void noteDescendants() {
        noted.removeIf(each -> !each.isAlive());
        process.descendants().forEach(noted::add);
    }

    /** Returns whether neither the process nor a descendant runs. Returns true on a system that does not tell. */
    boolean isSuspended() {
        return withDescendants(handle()).noneMatch(ChildProcess::runs);
    }

    private static boolean runs(ProcessHandle process) {
        try {
            String stat = Files.readString(Path.of("/proc", Long.toString(process.pid()), "stat"), ISO_8859_1);
            char state = stat.charAt(stat.lastIndexOf(')') + 2); // the name before it may contain any character
            return "TtZX".indexOf(state) < 0;
        } catch (IOException e) {
            return false; // the process has ended, or the system has no /proc
        }
    }

    static Stream<ProcessHandle> withDescendants(ProcessHandle parent) {
        return parent.isAlive() ? Stream.concat(Stream.of(parent), parent.descendants()) : Stream.empty();
    }

    /**
     * Returns the exit code of the process. If the future completes or the thread is interrupted first, it stops the
     * process, and has no code.
     */
    OptionalInt await(CompletableFuture<?> abort) throws InterruptedException {
        try {
            CompletableFuture.anyOf(process.onExit(), abort).get();
            return process.isAlive() ? OptionalInt.empty() : OptionalInt.of(process.exitValue());
        } catch (ExecutionException e) {
            throw new IllegalStateException("neither future fails", e);
        } finally {
            stop();
            process.onExit().join();
        }
    }

    /** Stops the process and its descendants. */
    private void stop() {
        // The children of a process that has ended cannot be found any more.
        List<ProcessHandle> all = Stream.concat(Stream.of(handle()), noted.stream())
                .flatMap(ChildProcess::withDescendants)
                .distinct()
                .toList();
        all.forEach(ProcessHandle::destroy);
        CompletableFuture.allOf(all.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, killAfter.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        all.stream().flatMap(ChildProcess::withDescendants).toList().forEach(ProcessHandle::destroyForcibly);
    }
}
