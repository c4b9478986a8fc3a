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
import java.util.Objects;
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
            "With a COMMAND, it runs that program, passes signals on to it, and ends with its exit code. Otherwise it runs until SIGINT or SIGTERM.",
            "If the entry can never be written again, it stops the program and ends with 1."
        })
public final class RegisterCommand extends LongLivedSubcommand {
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
        CompletableFuture<Boolean> ended = interruptAtShutdown();
        try {
            return super.call();
        } catch (InterruptedException e) {
            return ExitCode.OK; // the JVM ends with the code of the signal
        } finally {
            ended.complete(true);
        }
    }

    @Override
    Duration timeout() {
        return FOREVER;
    }

    @Override
    int run(HoldfastClient client) throws InterruptedException {
        Object content = values.value(values.text(value)); // first, so that a wrong value creates no dict
        Registration entry = Objects.requireNonNull(resumption(client).start(() -> register(client, content)));
        CompletableFuture<Throwable> failure = new CompletableFuture<>();
        CountDownLatch failed = new CountDownLatch(1);
        entry.lifecycle().onFailure(cause -> {
            failure.complete(cause);
            failed.countDown();
        });
        if (command.isEmpty()) {
            print("registered", Map.of("name", name, "key", key));
            failed.await();
            return ended(failure.join());
        }
        try (SignalRelay signals = new SignalRelay(KILL_AFTER, this::warn)) {
            int code = signals.start(new ProcessBuilder(command).inheritIO())
                    .await(failure)
                    .orElseGet(() -> ended(failure.join()));
            return signals.exitCode().orElse(code);
        } catch (IOException e) {
            warn(String.valueOf(e.getMessage()));
            return ExitCode.NOT_STARTED;
        }
    }

    /** Writes the entry. The end of the session removes it. */
    private Registration register(HoldfastClient client, Object content) {
        boolean isNew = find(client).isEmpty();
        Registration entry = dict(client).register(key, content);
        if (isNew) {
            reportCreated("dict");
        }
        return entry;
    }

    private int ended(Throwable cause) {
        warn("the registration of '" + key + "' in '" + name + "' has ended: " + cause.getMessage());
        return ExitCode.FAILED;
    }
}
