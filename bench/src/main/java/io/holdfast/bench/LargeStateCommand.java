// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench;

import io.holdfast.chaos.cluster.Await;
import io.holdfast.chaos.cluster.ClusterPlan;
import io.holdfast.chaos.cluster.ProcessCluster;
import io.holdfast.cli.node.NodeLaunch;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.value.SharedValue;
import io.holdfast.client.value.Typecode;
import io.holdfast.protocol.v1.SnapshotTaken;
import io.holdfast.protocol.v1.TakeSnapshotRequest;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures a state that is larger than memory: filling it, taking a snapshot, and restoring a node with an empty disk.
 */
@Command(
        name = "large-state",
        description = {
            "Fills a dict with many small entries in its own cluster of three processes. Prints "
                    + "the entries per second, the heap and resident memory of each node, the duration of a "
                    + "snapshot and how long it delays commands, and the time to restore a node without " + "data.",
            "The data is in the folder of -Djava.io.tmpdir, which must be on a disk."
        },
        mixinStandardHelpOptions = true)
final class LargeStateCommand implements Callable<Integer> {
    /** Settings for nodes that share a machine with the client, which may be busy with compactions only. */
    private static final String PATIENT = "sessions: {ttl: 90s, grace: 60s}\n";

    private static final int BATCH = 1_000;
    private static final int BATCHES_IN_FLIGHT = 16;
    private static final int READS = 10_000;
    private static final long MEBI = 1 << 20;
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    @Option(
            names = "--entries",
            paramLabel = "N",
            defaultValue = "10000000",
            description = "Number of entries. Default: 10 million.")
    private long entries;

    @Option(
            names = "--value-bytes",
            paramLabel = "N",
            defaultValue = "100",
            description = "Size of each value in bytes. Default: ${DEFAULT-VALUE}.")
    private int valueBytes;

    @Option(
            names = "--node-option",
            paramLabel = "OPTION",
            defaultValue = "-Xmx512m",
            description = "Options for the JVM of every node. Default: ${DEFAULT-VALUE}.")
    private List<String> nodeOptions = List.of();

    @Override
    public Integer call() throws InterruptedException {
        NodeLaunch.prepareFully(System.err::println); // later benchmarks use the same archive
        try (ProcessCluster cluster = ProcessCluster.start(
                ClusterPlan.of(3).withSettings(PATIENT).withJvmOptions(nodeOptions.toArray(String[]::new)))) {
            cluster.keepFolder(true); // shows why a run failed
            measure(cluster);
            cluster.keepFolder(false);
        }
        return 0;
    }

    private void measure(ProcessCluster cluster) throws InterruptedException {
        try (HoldfastClient client = HoldfastClient.connect(cluster.addresses());
                NodeGauges gauges = new NodeGauges(cluster.addresses())) {
            SharedDict<Long, String> dict = client.dict("bench/large", Long.class, String.class);
            fill(dict, gauges);
            cluster.nodes().forEach(cluster::awaitCaughtUp);
            tell("filled", gauges);
            read(dict);
            for (String node : cluster.nodes()) {
                snapshot(cluster, client, node);
            }
            bringUp(cluster, gauges, "at rest");
            bringUpWhileWriting(cluster, dict, gauges);
            say(
                    "All nodes have the same %,d rows.",
                    cluster.requireEqualHashes().getRows());
        }
    }

    private static void say(String format, Object... arguments) {
        System.out.printf(Locale.ROOT, format + "%n", arguments);
    }

    private void fill(SharedDict<Long, String> dict, NodeGauges gauges) throws InterruptedException {
        Semaphore room = new Semaphore(BATCHES_IN_FLIGHT);
        AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
        Map<String, Long> mostHeap = new HashMap<>();
        SplittableRandom random = new SplittableRandom(7);
        long began = System.nanoTime();
        long looked = began;
        for (long first = 0; first < entries && failure.get() == null; first += BATCH) {
            room.acquire();
            CompletableFuture<?> _ = dict.updateAsync(batch(first, random)).whenComplete((nothing, thrown) -> {
                room.release();
                failure.compareAndSet(null, thrown);
            });
            if (System.nanoTime() - looked > TimeUnit.SECONDS.toNanos(1)) {
                looked = System.nanoTime();
                gauges.read()
                        .forEach(node -> mostHeap.merge(
                                node.status().getNode(), node.status().getHeapUsedBytes(), Math::max));
            }
        }
        room.acquire(BATCHES_IN_FLIGHT);
        Throwable thrown = failure.get();
        if (thrown != null) {
            throw new IllegalStateException("The dict could not be filled: " + thrown, thrown);
        }
        double seconds = (System.nanoTime() - began) / 1e9;
        say(
                "Filled %,d entries of %d bytes in %.1f s: %,.0f a second.",
                entries, valueBytes, seconds, entries / seconds);
        mostHeap.forEach(
                (node, bytes) -> say("  %s: at most %d MB of heap meanwhile, garbage included", node, bytes / MEBI));
    }

    private Map<Long, String> batch(long first, SplittableRandom random) {
        Map<Long, String> batch = new HashMap<>();
        for (long key = first; key < Math.min(entries, first + BATCH); key++) {
            StringBuilder value = new StringBuilder(valueBytes + 16);
            while (value.length() < valueBytes) {
                value.append(Long.toHexString(random.nextLong()));
            }
            value.setLength(valueBytes);
            batch.put(key, value.toString());
        }
        return batch;
    }

    private static void tell(String when, NodeGauges gauges) {
        gauges.read().forEach(node -> say("  %s, %s", when, node));
    }

    private void read(SharedDict<Long, String> dict) {
        Histogram micros = new Histogram(3);
        SplittableRandom random = new SplittableRandom(8);
        for (int i = 0; i < READS; i++) {
            long began = System.nanoTime();
            if (dict.get(random.nextLong(entries)) == null) {
                throw new IllegalStateException("an entry is missing");
            }
            micros.recordValue((System.nanoTime() - began) / 1_000);
        }
        say(
                "Reads of entries at random, one at a time: p50 %d us, p99 %d us, most %d us.",
                micros.getValueAtPercentile(50), micros.getValueAtPercentile(99), micros.getMaxValue());
    }

    /** Takes a snapshot while a writer continues, and prints the writer's longest wait. */
    private static void snapshot(ProcessCluster cluster, HoldfastClient client, String node)
            throws InterruptedException {
        SharedValue<Long> counter = client.value("bench/large/counter", Typecode.INT64, 0L);
        Histogram micros = new Histogram(3);
        Thread writer = new Thread(
                () -> {
                    while (!Thread.currentThread().isInterrupted()) {
                        long began = System.nanoTime();
                        counter.addAndGet(1L);
                        micros.recordValue((System.nanoTime() - began) / 1_000);
                    }
                },
                "writer");
        writer.start();
        long began = System.nanoTime();
        SnapshotTaken taken = cluster.admin()
                .member(node)
                .call(PATIENCE, admin -> admin.takeSnapshot(TakeSnapshotRequest.getDefaultInstance()));
        long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began);
        writer.interrupt();
        writer.join();
        say(
                "Snapshot of %s%s: %d ms, in which it applied nothing for %d ms; of %d writes meanwhile the slowest took"
                        + " %d ms.",
                node,
                node.equals(cluster.leader()) ? ", which leads" : "",
                millis,
                TimeUnit.NANOSECONDS.toMillis(taken.getPauseNanos()),
                micros.getTotalCount(),
                micros.getMaxValue() / 1_000);
    }

    /** Restores a node while the log grows and is purged. The snapshot must not be too old when it has arrived. */
    private void bringUpWhileWriting(ProcessCluster cluster, SharedDict<Long, String> dict, NodeGauges gauges)
            throws InterruptedException {
        AtomicLong written = new AtomicLong();
        AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
        Thread writer = new Thread(() -> overwrite(dict, written, failure), "writer");
        long began = System.nanoTime();
        writer.start();
        bringUp(cluster, gauges, "while entries are written");
        writer.interrupt();
        writer.join();
        Throwable thrown = failure.get();
        if (thrown != null) {
            throw new IllegalStateException("The writer failed meanwhile: " + thrown, thrown);
        }
        say("Written meanwhile: %,.0f entries a second.", written.get() / ((System.nanoTime() - began) / 1e9));
    }

    /** Overwrites ranges of the entries until this thread is interrupted. */
    private void overwrite(
            SharedDict<Long, String> dict, AtomicLong written, AtomicReference<@Nullable Throwable> failure) {
        SplittableRandom random = new SplittableRandom(9);
        Semaphore room = new Semaphore(BATCHES_IN_FLIGHT);
        try {
            while (failure.get() == null) {
                room.acquire();
                Map<Long, String> batch = batch(random.nextLong(Math.max(1, entries - BATCH)), random);
                CompletableFuture<?> _ = dict.updateAsync(batch).whenComplete((nothing, thrown) -> {
                    room.release();
                    failure.compareAndSet(null, thrown);
                    written.addAndGet(batch.size());
                });
            }
        } catch (InterruptedException e) {
            room.acquireUninterruptibly(BATCHES_IN_FLIGHT);
        }
    }

    private static void bringUp(ProcessCluster cluster, NodeGauges gauges, String when) {
        String node = cluster.follower();
        cluster.kill9(node);
        cluster.wipe(node);
        cluster.restart(node);
        Await.until(PATIENCE, () -> cluster.view(node).status().isPresent(), node + " does not run again");
        long began = System.nanoTime();
        cluster.replaceMember(node);
        say("%s, emptied, was taken in after %.1f s, %s.", node, (System.nanoTime() - began) / 1e9, when);
        Await.until(PATIENCE, () -> cluster.view(node).ready(), node + " is not ready");
        cluster.awaitCaughtUp(node);
        say("%s was ready, with all of the state, after %.1f s.", node, (System.nanoTime() - began) / 1e9);
        tell("brought up", gauges);
    }
}
