// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos;

import io.holdfast.chaos.cluster.ClusterClients;
import io.holdfast.chaos.run.Preset;
import io.holdfast.chaos.run.RunPlan;
import io.holdfast.client.HoldfastClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Options of the command line that select a run. */
final class RunOptions {

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec = CommandSpec.create();

    @Parameters(
            arity = "0..1",
            paramLabel = "PRESET",
            description = "Workloads and faults: ${COMPLETION-CANDIDATES}. Default: all.")
    private Preset preset = Preset.ALL;

    @Option(
            names = "--workload",
            split = ",",
            paramLabel = "NAME",
            description = "Workloads instead of those of the preset.")
    private List<String> workloads = new ArrayList<>();

    @Option(
            names = "--fault",
            split = ",",
            paramLabel = "NAME",
            description = "Faults instead of those of the preset, or none.")
    private List<String> faults = new ArrayList<>();

    @Option(names = "--rounds", paramLabel = "N", description = "Injects each fault N times. Default: 1.")
    private int rounds = 1;

    @Option(names = "--minutes", paramLabel = "N", description = "Injects faults for this time, and ignores --rounds.")
    private Optional<Double> minutes = Optional.empty();

    @Option(names = "--nodes", paramLabel = "3|5", description = "Number of nodes. Default: 3.")
    private int nodes = 3;

    @Option(
            names = "--against",
            paramLabel = "ADDRESSES",
            description = "Uses a running cluster, and only the faults of clients.")
    private Optional<String> against = Optional.empty();

    @Option(
            names = "--secure",
            description =
                    "Uses TLS and authentication. With --against, $$HOLDFAST_CA, $$HOLDFAST_CERT and $$HOLDFAST_KEY name the files.")
    private boolean secure;

    @Option(
            names = "--python",
            paramLabel = "INTERPRETER",
            description =
                    "Runs Python clients beside the Java ones. The interpreter needs the package holdfast-client.")
    private Optional<String> python = Optional.empty();

    @Option(
            names = "--http",
            description = "Runs HTTP callers beside the Java clients, and drops and repeats their messages.")
    private boolean http;

    @Option(
            names = "--think",
            paramLabel = "MILLIS",
            description = "Longest pause of a worker between two steps. Default: 25 for each workload.")
    private Optional<Integer> think = Optional.empty();

    /** Deprecated: the least number of faults in all, instead of {@code --rounds}. */
    @Option(
            names = {"--kills", "--tries"},
            paramLabel = "N",
            hidden = true)
    private Optional<Integer> leastFaults = Optional.empty();

    /** Deprecated: sizes of the load, which the workloads choose themselves. */
    @Option(
            names = {"--clients", "--handovers", "--items"},
            paramLabel = "N",
            hidden = true)
    private List<Integer> sizes = new ArrayList<>();

    /** Returns the plan for a seed. */
    RunPlan plan(long seed) {
        try {
            against.ifPresent(HoldfastClient.builder()::addresses);
            if (secure && against.isPresent()) {
                ClusterClients.useEnvironment();
            }
            if (!sizes.isEmpty()) {
                spec.commandLine()
                        .getErr()
                        .println(
                                "--clients, --handovers and --items have no effect. Use --rounds or --minutes for a longer run.");
            }
            List<String> chosen = faults.isEmpty()
                    ? preset.faults()
                    : faults.stream()
                            .filter(name -> !name.equals("none"))
                            .distinct()
                            .toList();
            return new RunPlan(
                    workloads.isEmpty() ? preset.workloads() : workloads,
                    chosen,
                    seed,
                    nodes,
                    leastFaults
                            .map(least -> (int) Math.ceil((double) least / Math.max(1, chosen.size())))
                            .orElse(rounds),
                    minutes.map(count -> Duration.ofMillis(Math.round(count * 60_000))),
                    against,
                    secure,
                    python,
                    http,
                    think);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), e.getMessage(), e);
        }
    }
}
