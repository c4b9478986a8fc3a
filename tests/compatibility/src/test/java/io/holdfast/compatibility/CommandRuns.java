// SPDX-License-Identifier: Apache-2.0
package io.holdfast.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.holdfast.cli.HoldfastCommand;
import io.holdfast.cli.common.CommandGroup;
import io.holdfast.server.node.Polling;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import picocli.CommandLine;

/** Runs commands in this JVM, and collects their exit codes and the fields of their JSON output. */
final class CommandRuns {
    /** Commands that need no successful run: four print no result, dev does not end, and prepare takes too long. */
    private static final Set<String> LEFT_OUT = Set.of(
            "holdfast node",
            "holdfast dev",
            "holdfast lock",
            "holdfast elect",
            "holdfast register",
            "holdfast prepare");

    private final CommandLine commands = HoldfastCommand.commandLine();
    private final Facts facts = new Facts();
    private final Set<String> succeeded = new TreeSet<>(LEFT_OUT);
    private final UnaryOperator<String> variables;

    /** Creates runs whose arguments pass through {@code variables}. */
    CommandRuns(UnaryOperator<String> variables) {
        this.variables = variables;
    }

    JsonNode run(String line) throws IOException {
        return run(line, 0);
    }

    /** Runs a command that must end with {@code code}. Recordings contain the line, so a line never changes. */
    JsonNode run(String line, int code) throws IOException {
        List<String> arguments =
                new ArrayList<>(Stream.of(line.split(" ")).map(variables).toList());
        arguments.add(arguments.contains("--") ? arguments.indexOf("--") : arguments.size(), "--output=json");
        StringWriter out = new StringWriter();
        StringWriter errors = new StringWriter();
        commands.setOut(new PrintWriter(out)).setErr(new PrintWriter(errors));
        assertThat(commands.execute(arguments.toArray(String[]::new)))
                .as("exit code of 'holdfast %s', which reports: %s", line, errors)
                .isEqualTo(code);
        if (code == 0) {
            List<CommandLine> chain = commands.getParseResult().asCommandLineList();
            succeeded.add(chain.get(chain.size() - 1).getCommandSpec().qualifiedName());
        }
        facts.add("holdfast " + line, "ends with " + code);
        return JsonFields.describe("holdfast " + line, out.toString(), facts);
    }

    /** Returns the output of a command that must succeed, and records nothing. */
    String output(String... arguments) {
        StringWriter out = new StringWriter();
        StringWriter errors = new StringWriter();
        commands.setOut(new PrintWriter(out)).setErr(new PrintWriter(errors));
        assertThat(commands.execute(arguments))
                .as("exit code after: %s", errors)
                .isZero();
        return out.toString();
    }

    /** Repeats a command until it succeeds, and records nothing. */
    void await(String line) {
        String[] arguments = Stream.of(line.split(" ")).map(variables).toArray(String[]::new);
        StringWriter output = new StringWriter();
        commands.setOut(new PrintWriter(output)).setErr(new PrintWriter(output));
        assertThat(Polling.within(Duration.ofMinutes(1), 100, () -> commands.execute(arguments) == 0))
                .as("success of 'holdfast %s', which reports: %s", line, output)
                .isTrue();
    }

    /** Returns the facts, after checking that each command has run. */
    Facts facts() {
        assertThat(runnable(commands).filter(name -> !succeeded.contains(name)))
                .as("commands whose output is not checked; run each in Scenario")
                .isEmpty();
        return facts;
    }

    private static Stream<String> runnable(CommandLine command) {
        Stream<String> below = command.getSubcommands().values().stream().flatMap(CommandRuns::runnable);
        return command.getCommand() instanceof CommandGroup
                ? below
                : Stream.concat(Stream.of(command.getCommandSpec().qualifiedName()), below);
    }
}
