// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.compare;

import io.holdfast.bench.driver.Operation;
import io.holdfast.bench.driver.Window;
import io.holdfast.chaos.cluster.Children;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Starts a new cluster, and measures one load of ordinary use. Times are milliseconds of load: they begin when all
 * clients have connected and opened their objects.
 *
 * @param isProfiled whether the profiler runs in the measured windows; a later window would not be cold
 */
record ColdRun(Deployment cluster, Report report, Figures figures, boolean isProfiled) {
    /** Lock pairs and puts per second, in turn. A pair has two calls, so these are 18 calls. */
    private static final int STEADY_RATE = 12;

    private static final int COLD_WINDOWS = 4;
    private static final int WARM_WINDOWS = 3;
    private static final int COMMANDS = 5;
    private static final long COMMAND_MINUTES = 10;

    /** Starts the cluster, leaves it idle, and then runs puts and locks of four callers. Either time may be 0. */
    void prepare(long idle, long busy) throws IOException, InterruptedException {
        cluster.start();
        Thread.sleep(idle);
        if (busy > 0) {
            cluster.run(new Load(Operation.PUT, 4, 0), busy / 2);
            cluster.run(new Load(Operation.LOCK, 4, 0), busy / 2);
        }
    }

    /** Measures the second half of a time with asynchronous puts to random keys. */
    void async(int keys, boolean isFilled, long millis) throws IOException, InterruptedException {
        if (isFilled) {
            cluster.fill(keys);
        }
        String name = "asynchronous puts to " + keys + (isFilled ? " existing keys" : " keys");
        String request = "async " + keys + " " + millis / 2;
        cluster.client().request(request);
        Map<String, Long> profiled = startProfile();
        figures.add(
                name, cluster.product, measure(request, List.of(name)).get(0).window());
        stopProfile(profiled, "warm", name);
        addMemory(name);
    }

    /** Measures one client at a low rate. */
    void steady(long from, long to) throws IOException, InterruptedException {
        cluster.client().request("steady " + from + " " + STEADY_RATE);
        String load = STEADY_RATE * 3 / 2 + " calls a second";
        String name = load + ", " + period(from, to);
        List<String> rows = List.of(name + ": lock pair", name + ": put");
        Map<String, Long> profiled = startProfile();
        List<Sample> samples = measure("steady " + (to - from) + " " + STEADY_RATE, rows);
        stopProfile(profiled, "cold", name);
        for (int i = 0; i < rows.size(); i++) {
            figures.addCost(
                    rows.get(i), cluster.product, samples.get(i).window().millisAt(50), "ms");
        }
        Sample sample = samples.get(0);
        long ticks = sample.usage().own().stream()
                .limit(cluster.product.nodes)
                .mapToLong(Long::longValue)
                .sum();
        double cores = ticks * Usage.TICK_MICROS * 1_000 / sample.window().nanos();
        figures.addCost(name + ": processor time of three nodes", cluster.product, 100 * cores, "% of a core");
        addMemory(load);
    }

    /** Measures callers with their own clients until the later of both times, and returns the window of each period. */
    Map<String, Window> apart(String title, Load load, long cold, long warm) throws IOException, InterruptedException {
        String name = load.callers() + " clients, " + title;
        String request = "apart " + load.operation().name() + " " + load.callers() + " ";
        long step = cold / COLD_WINDOWS;
        int count = Math.toIntExact(Math.max(cold, warm) / step);
        int firstWarm = Math.max(COLD_WINDOWS, count - WARM_WINDOWS);
        cluster.client().request(request + "0 0"); // only connects
        Map<String, Window> curve = new LinkedHashMap<>();
        Map<String, Long> profiled = Map.of();
        for (int i = 0; i < count; i++) {
            if (i == 0 || i == firstWarm) {
                profiled = startProfile();
            }
            String period = period(i * step, (i + 1) * step);
            List<Sample> samples = measure(request + step + " 0", List.of(name + ", " + period));
            curve.put(period, samples.get(0).window());
            if (i == COLD_WINDOWS - 1) {
                stopProfile(profiled, "cold", name);
                addRate(name, curve, 0, step);
                addRate(name, curve, i, step);
            } else if (i == count - 1) {
                stopProfile(profiled, "warm", name);
                addRate(name, curve, firstWarm, step);
            }
        }
        addMemory(name);
        return curve;
    }

    private void addRate(String name, Map<String, Window> curve, int first, long step) {
        List<Window> windows = curve.values().stream().skip(first).toList();
        figures.addRate(name + ", " + period(first * step, curve.size() * step), cluster.product, windows);
    }

    /** Measures the median time of a process that writes one entry. */
    void commandLine() throws IOException, InterruptedException {
        List<String> command = cluster.product.commandLine(cluster.layout);
        if (command.isEmpty()) {
            report.note(cluster.product + " has no command line here");
            return;
        }
        if (cluster.product == Product.HOLDFAST) {
            // The same as `up` does. The launcher has its own class path and archive.
            time(cluster, List.of(command.get(0), "prepare", "--training=4s"));
        }
        cluster.start();
        List<Double> times = new ArrayList<>();
        for (int i = 0; i < COMMANDS; i++) {
            times.add(time(cluster, command));
            report.add(cluster.product, "command line", times.get(i));
        }
        figures.addCost("one call of the command line", cluster.product, Comparison.median(times), "ms");
    }

    /** Runs a command to its end, and returns its milliseconds. */
    static double time(Deployment cluster, List<String> command) throws IOException, InterruptedException {
        Path log = cluster.layout.folder().resolve("client.log");
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        long began = System.nanoTime();
        Process process = Children.start(builder);
        try {
            if (!process.waitFor(COMMAND_MINUTES, TimeUnit.MINUTES) || process.exitValue() != 0) {
                throw new IOException("'" + String.join(" ", command) + "' failed or timed out; its log is " + log);
            }
            return (System.nanoTime() - began) / 1e6;
        } finally {
            Children.kill9(process);
        }
    }

    /** Runs a request whose reply has one window for each name. The windows share their usage. */
    private List<Sample> measure(String request, List<String> names) throws IOException {
        Usage before = cluster.usage();
        String reply = cluster.client().request(request);
        Usage usage = cluster.usage().since(before);
        List<Sample> samples = Stream.of(reply.split(" "))
                .map(text -> new Sample(Window.decode(text), usage))
                .toList();
        for (int i = 0; i < names.size(); i++) {
            Window window = samples.get(i).window();
            report.add(cluster.product, names.get(i), List.of(samples.get(i)));
            System.err.printf(
                    "%s, %s: %s; nodes and client use %s %% of a core%n",
                    cluster.product,
                    names.get(i),
                    Figures.describe(window),
                    usage.percentages(window.nanos() / 1_000_000));
        }
        if (usage.othersShare() > Comparison.MAX_OTHERS) {
            report.note("Other programs used " + Math.round(100 * usage.othersShare()) + " % of the machine: "
                    + cluster.product + ", " + names.get(0));
        }
        return samples;
    }

    private void addMemory(String name) throws IOException {
        long peak = cluster.peakMebibytes();
        figures.addCost(name + ": largest resident memory of a node", cluster.product, (double) peak, "MiB");
    }

    private Map<String, Long> startProfile() throws IOException, InterruptedException {
        return isProfiled ? FlameGraphs.start(cluster) : Map.of();
    }

    private void stopProfile(Map<String, Long> processes, String phase, String name) throws IOException {
        if (isProfiled) {
            report.addProfiles(name + ", " + phase, FlameGraphs.stop(cluster, processes, phase));
        }
    }

    private static String period(long from, long to) {
        return seconds(from) + " to " + seconds(to) + " s";
    }

    private static String seconds(long millis) {
        return BigDecimal.valueOf(millis, 3).stripTrailingZeros().toPlainString();
    }
}
