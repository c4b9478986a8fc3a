// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench;

import io.holdfast.bench.compare.CompareCommand;
import io.holdfast.bench.compare.CostCommand;
import io.holdfast.bench.compare.EmbeddedCommand;
import io.holdfast.bench.compare.IdleCommand;
import io.holdfast.bench.compare.KeysCommand;
import io.holdfast.bench.compare.RestartsCommand;
import io.holdfast.bench.entries.EntriesCommand;
import io.holdfast.bench.entries.GrowthCommand;
import java.time.Duration;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Command line of the benchmarks. {@code bench/run} starts and stops a cluster for it. */
@Command(
        name = "bench",
        description = "Measures a Holdfast cluster from one client process.",
        mixinStandardHelpOptions = true,
        subcommands = {
            CompareCommand.class,
            CostCommand.class,
            KeysCommand.class,
            IdleCommand.class,
            RestartsCommand.class,
            EmbeddedCommand.class,
            GrowthCommand.class,
            FailoverCommand.class,
            SoakCommand.class,
            LargeStateCommand.class,
            EntriesCommand.class
        })
public final class Main implements Runnable {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "Name a benchmark.");
    }

    /** Exits with 0, with 1 if a measurement failed, or with 2 if the arguments are wrong. */
    public static void main(String[] args) {
        System.exit(commandLine().execute(args));
    }

    static CommandLine commandLine() {
        CommandLine bench = new CommandLine(new Main());
        for (Workload workload : Workload.values()) {
            CommandLine load = new CommandLine(new LoadCommand(workload)).setCommandName(workload.toString());
            load.getCommandSpec().usageMessage().description(workload.description);
            bench.addSubcommand(load);
        }
        return bench.registerConverter(Duration.class, Durations::parse)
                .setParameterExceptionHandler((failure, args) -> {
                    failure.getCommandLine().getErr().println(failure.getMessage() + "\nUse --help for the options.");
                    return CommandLine.ExitCode.USAGE;
                })
                .setExecutionExceptionHandler((failure, command, parsed) -> {
                    System.err.println("bench: " + failure);
                    return 1;
                });
    }
}
