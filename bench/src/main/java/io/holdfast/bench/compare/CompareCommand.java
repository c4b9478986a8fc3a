// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.compare;

import io.holdfast.bench.driver.Operation;
import io.holdfast.cli.node.NodeLaunch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * Compares Holdfast with its peers: first in {@link OrdinaryUse}, and then warm. For the warm loads, Holdfast and one
 * peer run together, and take turns under load.
 */
@Command(
        name = "compare",
        mixinStandardHelpOptions = true,
        showDefaultValues = true,
        description = {
            "Compares Holdfast with other systems on this machine. Needs Linux.",
            "Measures ordinary use on new clusters, and then warm loads in alternating windows.",
            "An option of one part selects only that part. --profile and --quick apply to both."
        })
public final class CompareCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @ArgGroup(exclusive = false, heading = "Ordinary use:%n")
    private OrdinaryUse ordinary = new OrdinaryUse();

    @Option(
            names = "--peers",
            split = ",",
            paramLabel = "NAME",
            description = "The other systems. The names tls, auth and http select Holdfast with these features,"
                    + " before another checkout, and base a simpler operation on the same cluster."
                    + " With gateway, etcd and Holdfast both serve HTTP.")
    private Set<Product> peers = EnumSet.range(Product.ZOOKEEPER, Product.JGROUPS);

    @Option(names = "--ops", split = ",", paramLabel = "NAME", description = "The operations.")
    private Set<Operation> operations = EnumSet.complementOf(EnumSet.of(Operation.RANDOM));

    @Option(names = "--callers", split = ",", paramLabel = "N", description = "The numbers of calling threads.")
    private List<Integer> callers = List.of(1, 16, 64, 256);

    @Option(
            names = "--outages",
            split = ",",
            paramLabel = "NAME",
            description = "Faults to measure last: ${COMPLETION-CANDIDATES}.")
    private Set<Outage> outages = EnumSet.noneOf(Outage.class);

    @Option(names = "--rate", paramLabel = "N", description = "Calls per second of an open loop; 0 for a closed loop.")
    private long rate;

    @Option(names = "--pairs", paramLabel = "N", description = "The number of windows of each system for each load.")
    private int pairs = 4;

    @Option(names = "--window", paramLabel = "MILLIS", description = "The length of a window.")
    private long windowMillis = 2_000;

    @Option(names = "--min-warmup", paramLabel = "SECONDS", description = "The shortest warm-up of each system.")
    private long minWarmUpSeconds = 45;

    @Option(names = "--max-warmup", paramLabel = "SECONDS", description = "The longest warm-up of each system.")
    private long maxWarmUpSeconds = 180;

    @Option(names = "--profile", description = "Records flame graphs of Holdfast for each load.")
    private boolean isProfiled;

    @Option(names = "--quick", description = "Tries the setup: each load runs for a moment, without verdicts.")
    private boolean isQuick;

    @Override
    public Integer call() throws IOException, InterruptedException {
        checkOptions();
        Path folder = Layout.newResults("compare");
        if (!isQuick) {
            NodeLaunch.prepareFully(System.err::println);
        }
        Report report = new Report(folder);
        report.note("Java " + Runtime.version() + ", " + Runtime.getRuntime().availableProcessors() + " processors");
        boolean isComplete = true;
        try {
            if (!selectsWarm()) {
                isComplete = ordinary.measure(folder, report, isProfiled, isQuick);
            }
            if (!selectsOrdinary()) {
                report.beginRatios();
                for (Product peer : peers) {
                    isComplete &= compare(peer, folder.resolve(peer.toString()), report);
                }
            }
        } finally {
            System.out.println("Report: " + report.write().toAbsolutePath());
        }
        return isComplete ? 0 : 1;
    }

    boolean selectsOrdinary() {
        return spec.commandLine().getParseResult().matchedOptions().stream().anyMatch(option -> option.group() != null);
    }

    boolean selectsWarm() {
        return spec.commandLine().getParseResult().matchedOptions().stream()
                .anyMatch(option -> option.group() == null
                        && !Set.of("--profile", "--quick").contains(option.longestName()));
    }

    private void checkOptions() {
        if (selectsOrdinary() && selectsWarm()) {
            throw new ParameterException(
                    spec.commandLine(),
                    "Use the options of ordinary use, such as --systems, or those of warm loads, such as --peers.");
        }
        ordinary.check(spec.commandLine());
        if (peers.contains(Product.HOLDFAST)) {
            throw new ParameterException(
                    spec.commandLine(), "Holdfast always runs; name only other systems with --peers.");
        }
        if (Collections.min(callers) < 1 || pairs < 2 || rate < 0 || windowMillis < 100 || windowMillis > 60_000) {
            throw new ParameterException(
                    spec.commandLine(),
                    "Use at least 1 caller, at least 2 pairs, a rate from 0, and a window of 100 to 60000 ms.");
        }
        if (isQuick) {
            pairs = 2;
            windowMillis = 200;
            maxWarmUpSeconds = 0;
        }
    }

    private List<Load> loads(Product peer) {
        return operations.stream()
                .filter(peer::supports)
                .flatMap(operation -> operation.isContended()
                        ? Stream.of(new Load(operation, Operation.CONTENDERS, 0))
                        : operation.hasOneCaller()
                                ? Stream.of(new Load(operation, 1, rate))
                                : callers.stream().map(count -> new Load(operation, count, rate)))
                .toList();
    }

    /**
     * Returns false if a system has failed. Each peer meets a new cluster of Holdfast, so that both are equally warm.
     */
    private boolean compare(Product peer, Path folder, Report report) throws InterruptedException {
        List<Load> loads = loads(peer);
        if (peer.missing().isPresent() || loads.isEmpty()) {
            report.note(peer + " is left out: " + peer.missing().orElse("its driver has none of the operations"));
            return true;
        }
        report.note(peer + ": " + peer.setup);
        try (Deployment ours = new Deployment(peer == Product.GATEWAY ? Product.HTTP : Product.HOLDFAST, folder);
                Deployment theirs = new Deployment(peer, folder)) {
            if (peer == Product.BASE) {
                List<Load> both = loads.stream()
                        .flatMap(load -> Stream.of(load, load.base()))
                        .toList();
                ours.start();
                boolean isWarm = WarmUp.run(ours, both, minWarmUpSeconds, maxWarmUpSeconds);
                measure(new Alternation(ours, ours, pairs, isWarm, report), loads);
                return true;
            }
            theirs.start();
            boolean isWarm = WarmUp.run(theirs, loads, minWarmUpSeconds, maxWarmUpSeconds);
            ours.start();
            isWarm &= WarmUp.run(ours, loads, minWarmUpSeconds, maxWarmUpSeconds);
            measure(new Alternation(ours, theirs, pairs, isWarm, report), loads);
            return true;
        } catch (IOException e) {
            report.note("The comparison with " + peer + " has failed: " + e.getMessage());
            return false;
        }
    }

    /** Measures the outages last, because a restarted node is cold. */
    private void measure(Alternation turns, List<Load> loads) throws IOException, InterruptedException {
        for (Load load : loads) {
            turns.measure(load, windowMillis);
        }
        if (turns.ours().product == Product.HTTP) {
            turns.measureCommandLines();
            turns.notePeakMemory();
        }
        if (!isQuick && !turns.hasOneCluster()) {
            turns.measureIdle();
        }
        if (isProfiled) {
            for (Load load : loads) {
                turns.report().addProfiles(load.toString(), FlameGraphs.record(turns.ours(), load));
            }
        }
        for (Outage outage : outages) {
            turns.measure(outage);
        }
    }
}
