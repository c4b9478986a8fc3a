// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.compare;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import one.profiler.AsyncProfilerLoader;

/**
 * Records CPU profiles of the leader, a follower and the client with async-profiler. The profiler slows them down, so
 * for warm loads it runs after all measured windows.
 */
final class FlameGraphs {
    private static final long WINDOW_MILLIS = 5_000;

    private FlameGraphs() {}

    /** Runs one window, and returns the page of each role. A file with its collapsed stacks is beside each page. */
    static Map<String, Path> record(Deployment cluster, Load load) throws IOException, InterruptedException {
        Map<String, Long> processes = start(cluster);
        cluster.run(load, WINDOW_MILLIS);
        return stop(cluster, processes, load.operation() + "-" + load.callers());
    }

    /** Starts the profilers, and returns the process of each role. */
    static Map<String, Long> start(Deployment cluster) throws IOException, InterruptedException {
        return start(processes(cluster));
    }

    /** Starts the profilers of these processes, and returns its argument. */
    static Map<String, Long> start(Map<String, Long> processes) throws IOException {
        for (long process : processes.values()) {
            // Unlike perf events, this timer needs no privileges. The feature names the method that the JIT compiles.
            AsyncProfilerLoader.executeProfiler(
                    "start", "-e", "ctimer", "-i", "2ms", "-F", "comptask", Long.toString(process));
        }
        return processes;
    }

    /** Stops the profilers, and returns the page of each role. */
    static Map<String, Path> stop(Deployment cluster, Map<String, Long> processes, String prefix) throws IOException {
        Map<String, Path> pages = new LinkedHashMap<>();
        for (Map.Entry<String, Long> process : processes.entrySet()) {
            String name = prefix + "-" + process.getKey();
            Path page = cluster.layout.folder().resolve(name + ".html");
            write("stop", page, process.getValue());
            write("dump", page.resolveSibling(name + ".collapsed"), process.getValue());
            pages.put(process.getKey(), page);
        }
        return pages;
    }

    private static Map<String, Long> processes(Deployment cluster) throws IOException, InterruptedException {
        int leader = cluster.leader();
        Map<String, Long> processes = new LinkedHashMap<>();
        processes.put("leader", cluster.pid(leader));
        processes.put("follower", cluster.pid((leader + 1) % cluster.product.nodes));
        processes.put("client", cluster.client().process.pid());
        return processes;
    }

    private static void write(String action, Path file, long process) throws IOException {
        AsyncProfilerLoader.executeProfiler(action, "-f", file.toString(), Long.toString(process));
    }
}
