// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli.object;

import io.holdfast.cli.common.ExitCode;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.election.ElectionOptions;
import io.holdfast.client.election.Leadership;
import io.holdfast.client.election.SharedElection;
import io.holdfast.client.errors.SessionLostException;
import io.holdfast.client.inspect.ObjectInfo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs a program while it leads an election. */
@Command(
        name = "elect",
        showEndOfOptionsDelimiterInUsageHelp = true,
        description = {
            "Campaigns in an election, runs a command while it leads, and ends with the exit code of that command.",
            "The command gets the token of the term in HOLDFAST_LOCK_TOKEN. If the term ends, the command and its children get SIGTERM, and the exit code is 76. Signals are passed on to the command. 'get' and 'inspect' show the leader."
        })
public final class ElectCommand extends ProgramSubcommand {
    @Option(
            names = "--value",
            paramLabel = "TEXT",
            description = "The value that the leader publishes, for example its address. Default: an empty text.")
    private String value = "";

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            description = "Ends with 75 if it is not elected in this time, for example 0s or 5m. Default: no limit.")
    private Duration timeout = FOREVER;

    @Option(
            names = "--lock-delay",
            paramLabel = "DURATION",
            description =
                    "Time without a leader after the session of one has expired. Default: that of the existing election, or 1s.")
    private @Nullable Duration lockDelay;

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "COMMAND",
            description = "The program and its arguments, after --.")
    private List<String> command = new ArrayList<>();

    @Override
    Duration timeout() {
        return timeout;
    }

    @Override
    int run(HoldfastClient client) throws InterruptedException {
        try (Leadership<Object> term = resumption(client).await(() -> campaign(client))) {
            if (term == null) {
                return timedOut("'" + name + "' was not won in time; 'inspect' shows its leader");
            }
            OptionalInt code =
                    term.isLeader() ? runProgram(command, "", term.token(), term.awaitEndAsync()) : OptionalInt.empty();
            if (code.isPresent() && term.isLeader()) {
                return code.getAsInt();
            }
            warn("the term in '" + name + "' has ended while its command ran; the session is " + client.state());
            return ExitCode.LOCK_LOST;
        }
    }

    private Resumption.Wait<Leadership<Object>> campaign(HoldfastClient client) {
        Optional<ObjectInfo> found = find(client);
        SharedElection<Object> election = found.isPresent() && lockDelay == null
                ? election(client, found.get())
                : open(client, lockDelay != null ? lockDelay : ElectionOptions.DEFAULT.lockDelay());
        if (found.isEmpty()) {
            reportCreated("election");
        }
        return time -> {
            Leadership<Object> term = election.tryCampaign(value, time);
            if (term != null && !term.isLeader()) {
                term.close();
                throw new SessionLostException("The term has ended before the command could start.");
            }
            return term;
        };
    }

    private SharedElection<Object> open(HoldfastClient client, Duration delay) {
        return client.election(name, client.codec(Object.class), new ElectionOptions(delay));
    }
}
