// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.compare;

import io.holdfast.bench.driver.Operation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Measures two systems in turn, so that a change in the speed of the machine affects both. */
record Alternation(Deployment ours, Deployment theirs, int pairs, boolean isWarm, Report report) {
    private static final long IDLE_MILLIS = 10_000;
    private static final int COMMANDS = 51;

    void measure(Load load, long millis) throws IOException {
        List<Pair> quietest = quietest(load, millis);
        List<Sample> first = quietest.stream().map(Pair::first).toList();
        List<Sample> second = quietest.stream().map(Pair::second).toList();
        report.add(ours.product, load.toString(), first);
        report.add(theirs.product, theirLoad(load).toString(), second);
        report.add(new Comparison(
                hasOneCluster() ? Product.BASE : theirs.product,
                load.toString(),
                load.isLatency(),
                figures(load, first),
                figures(load, second),
                Math.max(others(first), others(second)),
                isWarm));
    }

    /** Returns whether operations are compared with their bases, on the same cluster. */
    boolean hasOneCluster() {
        return ours.equals(theirs);
    }

    private Load theirLoad(Load load) {
        return hasOneCluster() ? load.base() : load;
    }

    private record Pair(Sample first, Sample second) {
        double othersShare() {
            return Math.max(first.usage().othersShare(), second.usage().othersShare());
        }
    }

    /** Repeats the pairs that other programs have disturbed, up to a limit. Their rates do not affect the choice. */
    private List<Pair> quietest(Load load, long millis) throws IOException {
        List<Pair> all = new ArrayList<>();
        for (int quiet = 0; quiet < pairs && all.size() < 3 * pairs; ) {
            Pair pair = new Pair(ours.measure(load, millis), theirs.measure(theirLoad(load), millis));
            all.add(pair);
            quiet += pair.othersShare() <= Comparison.MAX_OTHERS ? 1 : 0;
        }
        return all.stream()
                .sorted(Comparator.comparingDouble(Pair::othersShare))
                .limit(pairs)
                .toList();
    }

    private static List<Double> figures(Load load, List<Sample> samples) {
        return samples.stream()
                .map(Sample::window)
                .map(window -> load.isLatency() ? window.millisAt(50) : window.rate())
                .toList();
    }

    private static double others(List<Sample> samples) {
        return samples.stream()
                .mapToDouble(sample -> sample.usage().othersShare())
                .average()
                .orElseThrow();
    }

    /** Measures the processor time of both systems while their clients are connected and make no calls. */
    void measureIdle() throws IOException, InterruptedException {
        Usage first = ours.usage();
        Usage second = theirs.usage();
        TimeUnit.MILLISECONDS.sleep(IDLE_MILLIS);
        report.addIdle(ours.product, ours.usage().since(first), IDLE_MILLIS);
        report.addIdle(theirs.product, theirs.usage().since(second), IDLE_MILLIS);
    }

    /** Measures processes that write one entry. They would count as other programs, so that share is left out. */
    void measureCommandLines() throws IOException, InterruptedException {
        List<String> ourCommand = ours.product.commandLine(ours.layout);
        List<String> theirCommand = theirs.product.commandLine(theirs.layout);
        if (ourCommand.isEmpty() || theirCommand.isEmpty()) {
            report.note("The command lines are left out: one of them is not on the PATH");
            return;
        }
        List<Double> first = new ArrayList<>();
        List<Double> second = new ArrayList<>();
        for (int i = 0; i < COMMANDS; i++) {
            first.add(ColdRun.time(ours, ourCommand));
            second.add(ColdRun.time(theirs, theirCommand));
        }
        String name = ourCommand.get(0) + ", " + theirCommand.get(0);
        report.add(new Comparison(theirs.product, name, true, first, second, 0, isWarm));
    }

    void notePeakMemory() throws IOException {
        for (Deployment cluster : List.of(ours, theirs)) {
            long peak = 0;
            for (int node = 0; node < cluster.product.nodes; node++) {
                peak = Math.max(peak, Usage.peakMebibytes(cluster.pid(node)));
            }
            report.note(cluster.product + ": the largest node had at most " + peak + " MiB resident");
        }
    }

    /** Measures a fault. Its processes change, so the share of other programs is that of the second before. */
    void measure(Outage outage) throws IOException, InterruptedException {
        if (!outage.appliesTo(theirs.product)) {
            report.note(outage + " is not measured for " + theirs.product);
            return;
        }
        List<Double> first = new ArrayList<>();
        List<Double> second = new ArrayList<>();
        List<Sample> before = new ArrayList<>();
        for (int i = 0; i < pairs; i++) {
            first.add(inject(outage, ours, before));
            second.add(inject(outage, theirs, before));
        }
        report.add(new Comparison(theirs.product, outage.toString(), true, first, second, others(before), isWarm));
    }

    private double inject(Outage outage, Deployment cluster, List<Sample> before)
            throws IOException, InterruptedException {
        before.add(cluster.measure(new Load(Operation.PUT, 1, 100), 1_000));
        double millis = outage.measure(cluster);
        report.add(cluster.product, outage.toString(), millis);
        return millis;
    }
}
