// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos;

import io.holdfast.chaos.checker.Checker;
import io.holdfast.chaos.checker.Verdict;
import io.holdfast.chaos.cluster.ClusterFaultException;
import io.holdfast.chaos.fault.Fault;
import io.holdfast.chaos.gate.RedGate;
import io.holdfast.chaos.heap.HeapDriver;
import io.holdfast.chaos.heap.HeapLoad;
import io.holdfast.chaos.heap.load.Manner;
import io.holdfast.chaos.part.Part;
import io.holdfast.chaos.part.Parts;
import io.holdfast.chaos.report.RunResult;
import io.holdfast.chaos.run.ChaosRun;
import io.holdfast.chaos.run.Preset;
import io.holdfast.chaos.run.Scenario;
import io.holdfast.chaos.scenario.RoundBug;
import io.holdfast.chaos.scenario.Scenarios;
import io.holdfast.chaos.workload.Workload;
import io.holdfast.client.errors.HoldfastException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * Command line of the chaos runs. Each run starts its own cluster on this machine and prints its results. The exit code
 * is 0 if all guarantees held. The same seed selects the same faults.
 */
@Command(
        name = "holdfast chaos",
        description = "Starts a cluster of processes on this machine, injects faults, and checks the "
                + "results of its clients.",
        subcommands = {RedGateCommand.class, SoakCommand.class},
        exitCodeListHeading = "Exit codes:%n",
        exitCodeList = {"0:valid", "1:violation", "2:wrong usage", "3:unknown: the run proves nothing"},
        mixinStandardHelpOptions = true)
public final class Chaos implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private RunOptions options = new RunOptions();

    @Mixin
    private CommonOptions common = new CommonOptions();

    @Option(names = "--list", description = "Lists the presets, workloads, faults, rules and red gates.")
    private boolean list;

    private Chaos() {}

    public static void main(String[] args) {
        System.exit(commandLine().execute(args));
    }

    static CommandLine commandLine() {
        return new CommandLine(new Chaos())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setParameterExceptionHandler((failure, args) -> {
                    failure.getCommandLine().getErr().println(failure.getMessage() + "\nUse --help for the options.");
                    return CommandLine.ExitCode.USAGE;
                })
                .setExecutionExceptionHandler((failure, command, parsed) -> {
                    command.getErr().println("The run failed without a verdict: " + failure.getMessage());
                    if (!(failure instanceof HoldfastException || failure instanceof ClusterFaultException)) {
                        failure.printStackTrace(command.getErr());
                    }
                    return Verdict.UNKNOWN.exitCode();
                });
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (list) {
            list();
            return 0;
        }
        return run(Scenario.of(options.plan(common.seed)), common);
    }

    private static int run(Scenario scenario, CommonOptions common) throws IOException, InterruptedException {
        RunResult result = new ChaosRun(scenario, common.reports, System.out).run();
        System.out.println("\n" + result);
        return result.verdict().exitCode();
    }

    private static void list() {
        list("Presets", List.of(Preset.values()), Preset::toString, Preset::description);
        list("Workloads", Parts.all(Workload.class), Part::name, Part::description);
        list("Faults", Parts.all(Fault.class), Part::name, Part::description);
        list("Rules", Parts.all(Checker.class), Part::name, Part::description);
        list("Red gates", RedGate.all(), RedGate::name, gate -> "Rule: " + gate.rule() + ".");
    }

    private static <T> void list(String title, List<T> rows, Function<T, String> name, Function<T, String> text) {
        System.out.println(title + ":");
        rows.forEach(row -> System.out.printf("  %-26s %s%n", name.apply(row), text.apply(row)));
    }

    @Command(
            description = "Simulates a power loss of all nodes under load: their disks lose any subset of the "
                    + "unsynced pages. The cluster must serve again, without losing an acknowledged write. "
                    + "The run also damages synced pages, and the nodes must refuse to start. Needs a C compiler.",
            mixinStandardHelpOptions = true)
    int power(
            @Mixin CommonOptions common,
            @Option(
                            names = "--losses",
                            defaultValue = "10",
                            description = "Number of faults. Default: ${DEFAULT-VALUE}.")
                    int losses)
            throws IOException, InterruptedException {
        requireAtLeast(1, "--losses", losses);
        return run(Scenarios.power(common.seed, losses), common);
    }

    @Command(
            description = "Suspends all nodes for longer than the TTL of sessions. A client that held a lock "
                    + "must hold it again within a second of the end of the pause.",
            mixinStandardHelpOptions = true)
    int pauses(
            @Mixin CommonOptions common,
            @Option(
                            names = "--tries",
                            defaultValue = "10",
                            description = "Number of faults. Default: ${DEFAULT-VALUE}.")
                    int tries,
            @Option(
                            names = "--seconds",
                            defaultValue = "15",
                            description = "Duration of each pause. The client's TTL is 10. Default: ${DEFAULT-VALUE}.")
                    int seconds)
            throws IOException, InterruptedException {
        requireAtLeast(1, "--tries", tries);
        return run(
                Scenarios.pauses(
                        common.seed, tries, Duration.ofSeconds(10), Duration.ofSeconds(seconds), Duration.ofSeconds(1)),
                common);
    }

    @Command(
            description = "Suspends the leader while clients try for locks and permits, with timeouts and "
                    + "interrupts. A failed try must hold nothing, and an order of all calls must explain "
                    + "their results.",
            mixinStandardHelpOptions = true)
    int tries(
            @Mixin CommonOptions common,
            @Option(
                            names = "--freezes",
                            defaultValue = "20",
                            description = "Number of faults. Default: ${DEFAULT-VALUE}.")
                    int freezes)
            throws IOException, InterruptedException {
        requireAtLeast(1, "--freezes", freezes);
        return run(Scenarios.tries(common.seed, freezes), common);
    }

    @Command(
            description = {
                "Hundreds of clients use every operation of every kind of object, with values of up "
                        + "to 1 MiB, on nodes with small heaps. Clients are killed while they own and wait for "
                        + "many objects, are frozen, slow or greedy. No node may stop, no bystander may lose "
                        + "its session, the leader must apply entries all the time, and the heap must stay "
                        + "bounded. Then all nodes are killed, and apply their logs again with the same heap.",
                "Needs about 4 GiB of memory, and over 16 GiB of disk. After a violation, the data folders are kept."
            },
            mixinStandardHelpOptions = true)
    int heap(
            @Mixin CommonOptions common,
            @Option(
                            names = "--minutes",
                            defaultValue = "30",
                            description =
                                    "Duration of the load. Starting and checking take a few minutes more. Default: "
                                            + "${DEFAULT-VALUE}.")
                    int minutes,
            @Option(
                            names = "--clients",
                            defaultValue = "200",
                            description = "Number of clients, in ten processes or more. Default: ${DEFAULT-VALUE}.")
                    int clients,
            @Option(
                            names = "--manner",
                            description =
                                    "Runs only clients of one manner: ${COMPLETION-CANDIDATES}. Default: a mix of the "
                                            + "first five.")
                    @Nullable
                    Manner manner,
            @Option(names = "--xmx", defaultValue = "512m", description = "Heap of a node. Default: ${DEFAULT-VALUE}.")
                    String xmx)
            throws IOException, InterruptedException {
        requireAtLeast(1, "--minutes", minutes);
        requireAtLeast(manner == null ? 10 : 1, "--clients", clients);
        HeapLoad load = manner == null ? HeapLoad.mixed(clients) : HeapLoad.of(manner, clients);
        HeapDriver driver = new HeapDriver(Duration.ofMinutes(minutes), load, Optional.empty());
        String chosen =
                "--minutes " + minutes + " --clients " + clients + (manner == null ? "" : " --manner " + manner);
        return run(Scenarios.heap(common.seed, driver, xmx, chosen), common);
    }

    @Command(
            description = "Isolates or suspends leaders, writes at their successors, and reads at the old leaders. "
                    + "No read may be stale. Then plants bugs in the reads, which the tries must detect.",
            mixinStandardHelpOptions = true)
    int stale(
            @Mixin CommonOptions common,
            @Option(
                            names = "--tries",
                            defaultValue = "100",
                            description = "Number of faults. Default: ${DEFAULT-VALUE}.")
                    int tries)
            throws IOException, InterruptedException {
        requireAtLeast(2, "--tries", tries);
        return run(Scenarios.stale(common.seed, tries, List.of(RoundBug.values())), common);
    }

    private void requireAtLeast(int least, String option, int number) {
        if (number < least) {
            throw new ParameterException(
                    spec.commandLine(),
                    option + " must be at least " + least + ", or the run proves nothing; it is " + number + ".");
        }
    }
}
