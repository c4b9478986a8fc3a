// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.object;

import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Process that must not outlive a lock.
 *
 * @param killAfter time between SIGTERM and SIGKILL
 */
record ChildProcess(Process process, Duration killAfter) {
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
        if (!process.isAlive()) {
            return;
        }
        // The children of a process that has ended cannot be found any more.
        List<ProcessHandle> all = Stream.concat(Stream.of(process.toHandle()), process.descendants())
                .toList();
        all.forEach(ProcessHandle::destroy);
        CompletableFuture.allOf(all.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, killAfter.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        all.stream()
                .filter(ProcessHandle::isAlive)
                .flatMap(each -> Stream.concat(Stream.of(each), each.descendants()))
                .toList()
                .forEach(ProcessHandle::destroyForcibly);
    }
}
