// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.run;

import io.holdfast.chaos.fault.Fault;
import io.holdfast.chaos.part.Parts;
import io.holdfast.chaos.workload.HttpSteps;
import io.holdfast.chaos.workload.Workload;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Settings of one run.
 *
 * @param rounds the number of times that the run injects each fault, if it has no duration
 * @param duration the time after which the run begins no further fault
 * @param against the addresses of a cluster that the user runs; empty if the run starts its own
 * @param isSecure whether the cluster uses TLS and authentication
 * @param python the interpreter of the Python clients; empty if all clients use Java
 * @param hasHttp whether HTTP callers run beside the Java clients
 * @param think the longest pause of a worker between two steps, in milliseconds; empty for the default
 */
public record RunPlan(
        List<String> workloads,
        List<String> faults,
        long seed,
        int nodes,
        int rounds,
        Optional<Duration> duration,
        Optional<String> against,
        boolean isSecure,
        Optional<String> python,
        boolean hasHttp,
        Optional<Integer> think) {
    /** Names of former workloads, with the workloads that they select. */
    private static final Map<String, String> REPLACED = Map.of("cache", "mixed");

    /** Creates the plan of a run without TLS, authentication, Python and HTTP. */
    public RunPlan(
            List<String> workloads,
            List<String> faults,
            long seed,
            int nodes,
            int rounds,
            Optional<Duration> duration,
            Optional<String> against) {
        this(
                workloads,
                faults,
                seed,
                nodes,
                rounds,
                duration,
                against,
                false,
                Optional.empty(),
                false,
                Optional.empty());
    }

    /** @throws IllegalArgumentException if a setting is invalid; the message names the valid values */
    public RunPlan {
        workloads = workloads.stream()
                .map(name -> REPLACED.getOrDefault(name, name))
                .distinct()
                .sorted()
                .toList();
        faults = faults.stream().distinct().sorted().toList();
        workloads.forEach(name -> Parts.named(Workload.class, name));
        faults.forEach(name -> Parts.named(Fault.class, name));
        if (think.filter(millis -> millis < 2 || millis > 5_000).isPresent()) { // longer pauses look like hangs
            throw new IllegalArgumentException("--think is " + think.get() + ". Use 2 to 5000 milliseconds.");
        }
        if (hasHttp && (against.isPresent() || isSecure)) {
            throw new IllegalArgumentException("Use --http without --against and --secure.");
        }
        if (hasHttp && HttpSteps.among(workloads).isEmpty()) {
            throw new IllegalArgumentException(
                    "--http needs one of these workloads: " + String.join(", ", HttpSteps.names()) + ".");
        }
        if (nodes != 3 && nodes != 5) {
            throw new IllegalArgumentException("--nodes is " + nodes + ". Use 3 or 5.");
        }
        if (rounds < 1 || duration.filter(time -> time.toSeconds() < 1).isPresent()) {
            throw new IllegalArgumentException(
                    "The run would be empty. Use a positive number of --rounds or --minutes.");
        }
    }

    /** Returns the longest pause. The default keeps the total load the same for any number of workloads. */
    int thinkMillis() {
        return think.orElse(25 * workloads.size());
    }

    RunPlan withFaults(List<String> others) {
        return new RunPlan(workloads, others, seed, nodes, rounds, duration, against, isSecure, python, hasHttp, think);
    }

    /** Returns this plan with or without HTTP callers. */
    public RunPlan withHttp(boolean http) {
        return new RunPlan(workloads, faults, seed, nodes, rounds, duration, against, isSecure, python, http, think);
    }

    /** Returns the command that repeats the run. */
    public String command() {
        return "bin/holdfast chaos --seed " + seed
                + duration.map(time -> " --minutes " + time.toMillis() / 60_000.0)
                        .orElse(" --rounds " + rounds)
                + against.map(addresses -> " --against " + addresses).orElse(" --nodes " + nodes)
                + (isSecure ? " --secure" : "")
                + python.map(interpreter -> " --python " + interpreter).orElse("")
                + (hasHttp ? " --http" : "")
                + think.map(millis -> " --think " + millis).orElse("")
                + (workloads.equals(Preset.ALL.workloads()) ? "" : " --workload " + String.join(",", workloads))
                + (faults.equals(Parts.names(Fault.class))
                        ? ""
                        : " --fault " + (faults.isEmpty() ? "none" : String.join(",", faults)));
    }
}
