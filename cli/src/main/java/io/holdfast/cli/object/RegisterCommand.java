// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.object;

import io.holdfast.cli.common.ExitCode;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.dict.Registration;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Keeps an entry in a dict while this process runs. */
@Command(
        name = "register",
        showEndOfOptionsDelimiterInUsageHelp = true,
        description = {
            "Keeps an entry in a dict until this command ends, and writes it again after a lost session. Creates the dict if necessary.",
            "With a COMMAND, it runs that program, passes signals on to it, and ends with its exit code. Otherwise it runs until SIGINT or SIGTERM."
        })
public final class RegisterCommand extends ObjectSubcommand {
    /** Time between SIGTERM and SIGKILL for the program. */
    private static final Duration KILL_AFTER = Duration.ofSeconds(10);

    @Mixin
    private ValueOption values = new ValueOption();

    @Parameters(index = "1", paramLabel = "KEY", description = "The key of the entry.")
    private String key = "";

    @Parameters(index = "2", paramLabel = "VALUE", description = "The value of the entry.")
    private String value = "";

    @Parameters(index = "3..*", paramLabel = "COMMAND", description = "A program and its arguments, after --.")
    private List<String> command = new ArrayList<>();

    /** Lets a shutdown interrupt the command, which then stops the program and ends its session. */
    @Override
    public Integer call() {
        Thread caller = Thread.currentThread();
        CompletableFuture<Boolean> ended = new CompletableFuture<>();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            if (!ended.isDone()) {
                caller.interrupt();
                ended.join();
            }
        }));
        try {
            return super.call();
        } catch (InterruptedException e) {
            return ExitCode.OK; // the JVM ends with the code of the signal
        } finally {
            ended.complete(true);
        }
    }

    @Override
    int run(HoldfastClient client) throws InterruptedException {
        Object content = values.value(values.text(value)); // first, so that a wrong value creates no dict
        boolean isNew = find(client).isEmpty();
        Registration unused = dict(client).register(key, content); // the end of the session removes the entry
        if (isNew) {
            reportCreated("dict");
        }
        if (command.isEmpty()) {
            print("registered", Map.of("name", name, "key", key));
            new CountDownLatch(1).await();
        }
        try (SignalRelay signals = new SignalRelay(KILL_AFTER, this::warn)) {
            int code = signals.start(new ProcessBuilder(command).inheritIO())
                    .await(new CompletableFuture<>())
                    .orElseThrow();
            return signals.exitCode().orElse(code);
        } catch (IOException e) {
            warn(String.valueOf(e.getMessage()));
            return ExitCode.NOT_STARTED;
        }
    }
}
