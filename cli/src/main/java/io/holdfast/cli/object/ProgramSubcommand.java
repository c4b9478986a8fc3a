// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.object;

import io.holdfast.cli.common.ExitCode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Command that runs a program only while it holds something. */
abstract class ProgramSubcommand extends LongLivedSubcommand {
    @Option(
            names = "--kill-after",
            paramLabel = "DURATION",
            description = "Time between SIGTERM and SIGKILL. Default: 2s.")
    private Duration killAfter = Duration.ofSeconds(2);

    private @Nullable SignalRelay signals;

    /** Lets a shutdown interrupt the command, which then stops the program, releases its hold and ends its session. */
    @Override
    public Integer call() {
        CompletableFuture<Boolean> ended = interruptAtShutdown();
        SignalRelay relay = new SignalRelay(killAfter, this::warn);
        signals = relay;
        try (relay) {
            int code = super.call();
            return relay.exitCode().orElse(code);
        } catch (InterruptedException e) {
            return relay.exitCode().orElse(ExitCode.OK); // the JVM ends with the code of the signal
        } finally {
            ended.complete(true);
        }
    }

    /**
     * Runs the program, and returns its exit code; empty if it was stopped.
     *
     * @param key the key of the lock; empty if it has none
     * @param token the fencing token for the environment of the program
     * @param lost stops the program when it completes
     */
    final OptionalInt runProgram(List<String> command, String key, long token, CompletableFuture<?> lost)
            throws InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
        builder.environment().put("HOLDFAST_LOCK_NAME", name);
        builder.environment().put("HOLDFAST_LOCK_KEY", key);
        builder.environment().put("HOLDFAST_LOCK_TOKEN", Long.toString(token));
        try {
            return Objects.requireNonNull(signals).start(builder).await(lost);
        } catch (IOException e) {
            warn(String.valueOf(e.getMessage()));
            return OptionalInt.of(ExitCode.NOT_STARTED);
        }
    }
}
