// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.compare;

import io.holdfast.bench.driver.Operation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * Prints the costs of a call. All clusters run at the same time and at the same rate, so a change of the machine's
 * speed affects them equally.
 */
@Command(
        name = "cost",
        mixinStandardHelpOptions = true,
        showDefaultValues = true,
        description = "Counts the costs of a call, and compares the processor times of clusters that run at the same"
                + " time. Needs Linux and cc, and perf for system calls and thread switches.")
public final class CostCommand implements Callable<Integer> {
    private static final Set<Product> SUPPORTED = EnumSet.of(Product.HOLDFAST, Product.BEFORE, Product.ZOOKEEPER);

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Option(
            names = "--systems",
            split = ",",
            paramLabel = "NAME",
            description = "Any of holdfast, before and zookeeper. Name one twice to see the noise.")
    private List<Product> systems = List.of(Product.HOLDFAST);

    @Option(names = "--op", paramLabel = "NAME", description = "The operation.")
    private Operation operation = Operation.PUT;

    @Option(names = "--callers", paramLabel = "N", description = "The number of calling threads.")
    private int callers = 1;

    @Option(names = "--rate", paramLabel = "N", description = "Calls per second; 0 for a closed loop.")
    private long rate = 50;

    @Option(names = "--warmup", paramLabel = "TIME", defaultValue = "90s", description = "The load before the windows.")
    private Duration warmup = Duration.ZERO;

    @Option(names = "--window", paramLabel = "TIME", defaultValue = "5s", description = "The length of a window.")
    private Duration window = Duration.ZERO;

    @Option(names = "--windows", paramLabel = "N", description = "The number of windows for the processor time.")
    private int windows = 8;

    @Option(
            names = "--methods",
            paramLabel = "TIME",
            defaultValue = "15s",
            description = "The time of the load whose methods are counted; 0s for none.")
    private Duration methods = Duration.ZERO;

    @Override
    public Integer call() throws IOException, InterruptedException, ExecutionException {
        if (!systems.stream().allMatch(system -> SUPPORTED.contains(system) && system.supports(operation))) {
            throw wrong("--systems is " + systems + "; use those of " + SUPPORTED + " that have " + operation + ".");
        }
        if (callers < 1 || rate < 0 || windows < 1 || window.toMillis() < 100) {
            throw wrong("Use at least 1 caller, a rate from 0, and at least 1 window of at least 100ms.");
        }
        systems.forEach(system -> system.missing().ifPresent(why -> {
            throw wrong(system + " cannot run: " + why);
        }));
        Path folder = Layout.newResults("cost");
        List<Deployment> clusters = new ArrayList<>();
        try (CountAgents agents = new CountAgents()) {
            for (Product system : systems) {
                Deployment cluster = new Deployment(system, folder.resolve(Integer.toString(clusters.size() + 1)));
                cluster.environment.put("JAVA_TOOL_OPTIONS", agents.jvmOption());
                // Nodes that count methods are too slow for the default timeouts.
                cluster.environment.put("HOLDFAST_CONF_RAFT_ELECTION_MIN", "3s");
                cluster.environment.put("HOLDFAST_CONF_RAFT_ELECTION_MAX", "6s");
                clusters.add(cluster);
            }
            measure(clusters, agents, new Load(operation, callers, rate));
        } finally {
            for (Deployment cluster : clusters) {
                cluster.close();
            }
        }
        System.out.println("Logs and single methods: " + folder.toAbsolutePath());
        return 0;
    }

    private ParameterException wrong(String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    private void measure(List<Deployment> clusters, CountAgents agents, Load load)
            throws IOException, InterruptedException, ExecutionException {
        Deployment.together(clusters, cluster -> () -> {
            cluster.start();
            return cluster.run(load, warmup.toMillis());
        });
        List<List<Sample>> samples = new ArrayList<>();
        for (int i = 0; i < windows; i++) {
            samples.add(Deployment.together(clusters, cluster -> () -> cluster.measure(load, window.toMillis())));
        }
        for (int i = 0; i < clusters.size(); i++) {
            System.out.println(systems.get(i) + ", " + load + ": " + describe(samples, i));
        }
        for (Deployment cluster : clusters) {
            CallCosts costs = new CallCosts(cluster, agents);
            costs.countEvents(load, window.toMillis());
            if (!methods.isZero()) {
                costs.countMethods(load, methods.toMillis()); // must be last: it discards compiled code
            }
            costs.print();
        }
    }

    /** Returns the medians of one cluster. Each window has a sample of each cluster. */
    static String describe(List<List<Sample>> windows, int cluster) {
        List<Sample> own = windows.stream().map(all -> all.get(cluster)).toList();
        List<Double> ratios = windows.stream()
                .map(all -> micros(all.get(cluster)) / micros(all.get(0)))
                .toList();
        return String.format(
                Locale.ROOT,
                "%,.0f /s, p50 %.2f ms; %,.0f micros of processor time for a call, %.3f (%.3f-%.3f) times the first",
                Comparison.median(own.stream().map(each -> each.window().rate()).toList()),
                Comparison.median(
                        own.stream().map(each -> each.window().millisAt(50)).toList()),
                Comparison.median(own.stream().map(CostCommand::micros).toList()),
                Comparison.median(ratios),
                Collections.min(ratios),
                Collections.max(ratios));
    }

    private static double micros(Sample sample) {
        return sample.perCall(sample.processorMicros());
    }
}
