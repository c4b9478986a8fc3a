// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.compare;

import io.holdfast.bench.driver.Window;
import io.holdfast.chaos.cluster.Children;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;

/** Counts the costs of a call in each process of one cluster. The counts include its periodic work. */
final class CallCosts {
    /** Layers, with the patterns of their classes. The first match counts. */
    private static final List<Map.Entry<String, String>> LAYERS = List.of(
            Map.entry("Ratis", "org/apache/ratis"),
            Map.entry("gRPC and Netty", "io/grpc|perfmark"),
            Map.entry("protobuf", "google/protobuf|/v1/"),
            Map.entry("state machine", "statemachine|rocksdb"),
            Map.entry("metrics", "micrometer|prometheus|server/metrics"),
            Map.entry("server and client", "holdfast/(server|client|protocol)"),
            Map.entry("ZooKeeper", "zookeeper|jute|curator"));

    private static final Map<String, String> EVENTS =
            Map.of("raw_syscalls:sys_enter", "system calls", "context-switches", "thread switches");
    private static final int MIN_CALLS = 50;
    private static final List<String> COLUMNS = List.of("leader", "follower", "follower", "client");

    private final Deployment cluster;
    private final CountAgents agents;
    private final int leader;
    private final List<Long> processes = new ArrayList<>();
    private final Map<String, double[]> rows = new TreeMap<>();

    CallCosts(Deployment cluster, CountAgents agents) throws IOException, InterruptedException {
        this.cluster = cluster;
        this.agents = agents;
        this.leader = cluster.leader();
        for (int i = 0; i < cluster.product.nodes; i++) {
            processes.add(cluster.pid((leader + i) % cluster.product.nodes));
        }
        processes.add(cluster.client().process.pid());
    }

    /** Counts allocated bytes, log entries, and the events of Linux if {@code perf} may read them. */
    void countEvents(Load load, long millis) throws IOException {
        double entries = appliedIndex();
        List<Long> allocated = new ArrayList<>();
        List<Process> counters = new ArrayList<>();
        for (long process : processes) {
            counters.add(startPerf(process));
        }
        for (long process : processes) {
            allocated.add(agents.allocatedBytes(process));
        }
        double calls = (double) cluster.run(load, millis).latencies().getTotalCount();
        for (int i = 0; i < processes.size(); i++) {
            counters.get(i).getOutputStream().close();
            long bytes = agents.allocatedBytes(processes.get(i));
            add("allocated bytes", i, bytes < 0 ? Double.NaN : (bytes - allocated.get(i)) / calls);
        }
        add("log entries", 0, (appliedIndex() - entries) / calls);
        for (int i = 0; i < processes.size(); i++) {
            String report = new String(counters.get(i).getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
            for (var event : EVENTS.entrySet()) {
                add(event.getValue(), i, number("(\\d+),," + event.getKey(), report) / calls);
            }
        }
    }

    /** Returns a process that has begun to count, and reports at the end of its input. */
    private static Process startPerf(long process) throws IOException {
        String events = String.join(",", EVENTS.keySet());
        Process perf = Children.start(new ProcessBuilder(
                "sh", "-c", "perf stat -x, -e " + events + " -p " + process + " -- sh -c 'echo; cat'"));
        if (perf.getInputStream().read() < 0) {
            System.err.println("perf cannot count the events of process " + process + "; install it, and run as root");
        }
        return perf;
    }

    private double appliedIndex() {
        return cluster.product.isHoldfast()
                ? number("holdfast_applied_index\\S* (\\S+)", cluster.layout.get(leader, 2, "/metrics"))
                : Double.NaN;
    }

    /** Returns the group of a pattern at the beginning of a line; NaN if there is none. */
    static double number(String pattern, String text) {
        Matcher found = Pattern.compile("^" + pattern, Pattern.MULTILINE).matcher(text);
        return found.find() ? Double.parseDouble(found.group(1)) : Double.NaN;
    }

    /**
     * Counts methods by layer, and writes the single ones to {@code methods.tsv}. Calls are very slow meanwhile, so an
     * equal time without calls is subtracted.
     */
    void countMethods(Load load, long millis) throws IOException, InterruptedException {
        beginMethods();
        beginMethods(); // the first call has taken seconds, in which the earlier processes have counted
        Window window = cluster.run(new Load(load.operation(), load.callers(), 0), millis);
        List<Map<String, Long>> busy = endMethods();
        beginMethods();
        TimeUnit.NANOSECONDS.sleep(window.nanos());
        List<Map<String, Long>> idle = endMethods();
        long calls = window.latencies().getTotalCount();
        if (calls < MIN_CALLS) {
            System.out.println("Only " + calls + " calls were counted, which is too few; raise --methods.");
        }
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < processes.size(); i++) {
            Map<String, Long> more = new TreeMap<>(busy.get(i));
            idle.get(i).forEach((method, count) -> more.merge(method, -count, Long::sum));
            more.keySet().removeIf(method -> method.startsWith("org/HdrHistogram")); // of the load generator
            for (var method : more.entrySet()) {
                double count = (double) method.getValue() / calls;
                add("methods", i, count);
                add("methods: " + layer(method.getKey()), i, count);
                lines.add(String.format(Locale.ROOT, "%s\t%.2f\t%s", COLUMNS.get(i), count, method.getKey()));
            }
        }
        Files.write(cluster.layout.folder().resolve("methods.tsv"), lines);
    }

    private void beginMethods() throws IOException {
        for (long process : processes) {
            agents.beginMethods(process);
        }
    }

    private List<Map<String, Long>> endMethods() throws IOException {
        List<Map<String, Long>> counts = new ArrayList<>();
        for (long process : processes) {
            counts.add(agents.endMethods(process));
        }
        return counts;
    }

    static String layer(String method) {
        return LAYERS.stream()
                .filter(layer ->
                        Pattern.compile(layer.getValue()).matcher(method).find())
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse("others");
    }

    private void add(String row, int process, double count) {
        rows.computeIfAbsent(row, absent -> new double[COLUMNS.size()])[process] += count;
    }

    void print() {
        System.out.printf("%n%-28s", cluster.product + ", for each call");
        COLUMNS.forEach(column -> System.out.printf("%10s", column));
        System.out.printf("%10s%n", "all");
        rows.forEach((name, counts) -> {
            System.out.printf("%-28s", name);
            DoubleStream.concat(
                            Arrays.stream(counts),
                            DoubleStream.of(Arrays.stream(counts).sum()))
                    .forEach(count -> System.out.printf(Locale.ROOT, count < 100 ? "%10.2f" : "%,10.0f", count));
            System.out.println();
        });
    }
}
