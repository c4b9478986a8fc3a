// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.compare;

import io.holdfast.bench.driver.Window;
import io.holdfast.chaos.cluster.Children;
import io.holdfast.server.raft.FileTrees;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Nodes and client of one product. Closing kills them, deletes their data and keeps their logs. */
final class Deployment implements AutoCloseable {
    private static final long READY_NANOS = TimeUnit.MINUTES.toNanos(2);
    private static final long POLL_MILLIS = 50;
    private static final int FILLED_AT_ONCE = 100_000;

    final Product product;
    final Layout layout;

    /** Further variables for the processes that start from now on. */
    final Map<String, String> environment = new TreeMap<>();

    private final Map<Integer, Process> nodes = new TreeMap<>();
    private @Nullable DriverProcess client;

    Deployment(Product product, Path folder) throws IOException {
        this.product = product;
        this.layout = Layout.in(folder.resolve(product.toString()));
    }

    /** Starts the nodes that do not run, and waits until all are ready. */
    void start() throws IOException, InterruptedException {
        for (int node = 0; node < product.nodes; node++) {
            if (!nodes.containsKey(node)) {
                File log = layout.folder().resolve("node-" + node + ".log").toFile();
                nodes.put(
                        node,
                        Children.start(withEnvironment(product.node(layout, node))
                                .directory(layout.folder().toFile())
                                .redirectErrorStream(true)
                                .redirectOutput(ProcessBuilder.Redirect.appendTo(log))));
            }
        }
        for (int node : nodes.keySet()) {
            await(each -> each == node && product.isReady(layout, node));
        }
    }

    private ProcessBuilder withEnvironment(ProcessBuilder process) {
        process.environment().putAll(environment);
        return process;
    }

    int leader() throws IOException, InterruptedException {
        return await(node -> product.leads(layout, node));
    }

    private int await(Predicate<Integer> condition) throws IOException, InterruptedException {
        long began = System.nanoTime();
        while (System.nanoTime() - began < READY_NANOS
                && nodes.values().stream().allMatch(Process::isAlive)) {
            Optional<Integer> found = nodes.keySet().stream().filter(condition).findFirst();
            if (found.isPresent()) {
                return found.get();
            }
            Thread.sleep(POLL_MILLIS);
        }
        throw new IOException("a node has ended or is not ready; the logs are in " + layout.folder());
    }

    void kill(int node) {
        Children.kill9(Objects.requireNonNull(nodes.remove(node)));
    }

    /** Shuts a node down, and waits for its end. */
    void stop(int node) throws InterruptedException {
        signal(node, "TERM");
        Objects.requireNonNull(nodes.remove(node)).waitFor();
    }

    void signal(int node, String signal) {
        Children.signal(Objects.requireNonNull(nodes.get(node)), signal);
    }

    long pid(int node) {
        return Objects.requireNonNull(nodes.get(node)).pid();
    }

    DriverProcess client() {
        if (client == null) {
            product.prepare(layout);
            client = new DriverProcess(withEnvironment(product.driver(layout)), layout);
        }
        return client;
    }

    /** Writes each key of the asynchronous puts once. */
    void fill(int keys) throws IOException {
        for (int from = 0; from < keys; from += FILLED_AT_ONCE) {
            client().request("fill " + from + " " + Math.min(keys, from + FILLED_AT_ONCE));
        }
    }

    Window run(Load load, long millis) throws IOException {
        return Window.decode(client().request(request(load, millis)));
    }

    private static String request(Load load, long millis) {
        return "run " + load.operation().name() + " " + load.callers() + " " + millis + " " + load.rate();
    }

    Sample measure(Load load, long millis) throws IOException {
        return measure(request(load, millis));
    }

    /** Runs a window, and records the resources that it has used. */
    Sample measure(String request) throws IOException {
        Usage before = usage();
        Window window = Window.decode(client().request(request));
        return new Sample(window, usage().since(before));
    }

    /** Runs a task for each cluster at the same time, and returns the results in their order. */
    static <T> List<T> together(List<Deployment> clusters, Function<Deployment, Callable<T>> task)
            throws InterruptedException, ExecutionException {
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            List<T> results = new ArrayList<>();
            for (Future<T> result :
                    threads.invokeAll(clusters.stream().map(task).toList())) {
                results.add(result.get());
            }
            return results;
        } finally {
            threads.shutdown();
        }
    }

    /** Returns the highest resident memory that a node has had. */
    long peakMebibytes() throws IOException {
        long peak = 0;
        for (Process node : nodes.values()) {
            peak = Math.max(peak, Usage.peakMebibytes(node.pid()));
        }
        return peak;
    }

    Usage usage() throws IOException {
        return Usage.read(Stream.concat(nodes.values().stream(), Stream.of(client().process))
                .map(Process::pid)
                .toList());
    }

    @Override
    public void close() throws IOException {
        if (client != null) {
            client.close();
        }
        nodes.values().forEach(Children::kill9);
        try (Stream<Path> files = Files.list(layout.folder())) {
            for (Path data : files.filter(Files::isDirectory).toList()) {
                FileTrees.delete(data);
            }
        }
    }
}
