// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.console;

import io.holdfast.protocol.v1.NodeSample;
import io.holdfast.protocol.v1.NodeSeries;
import io.holdfast.protocol.v1.NodeStatus;
import io.holdfast.server.threads.NodeThreads;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.distribution.CountAtBucket;
import io.micrometer.core.instrument.distribution.HistogramSnapshot;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the rates, latencies and disk space of a node for an hour, in memory. Safe for any thread. */
public final class Samples implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Samples.class);
    private static final int PERIOD_SECONDS = 10;
    private static final long MIN_STEP_MILLIS = 1_500;
    private static final long KEPT_MILLIS = 3_600_000;

    private final MeterRegistry metrics;
    private final Deque<NodeSample> samples = new ArrayDeque<>();
    private volatile @Nullable ScheduledExecutorService thread;
    private @Nullable Totals last;

    /** Counts since the start. A histogram maps each bound in milliseconds to the number of events up to it. */
    private record Totals(
            long millis,
            long nanos,
            double commands,
            double queries,
            NodeStatus status,
            Map<Double, Double> requests,
            Map<Double, Double> syncs) {}

    /** Creates an empty series from the metrics of a node. */
    public Samples(MeterRegistry metrics) {
        this.metrics = metrics;
    }

    /** Begins to take a sample every 10 seconds, so that the charts also show the time before they were opened. */
    public void start(String node, Supplier<NodeStatus> status) {
        Runnable task = () -> {
            try {
                take(status.get(), System.currentTimeMillis());
            } catch (RuntimeException e) { // it would end the schedule
                LOG.debug("sample omitted cause={}", e.toString());
            }
        };
        ScheduledExecutorService started = NodeThreads.scheduler("samples-" + node);
        thread = started;
        var _ = started.scheduleWithFixedDelay(task, PERIOD_SECONDS, PERIOD_SECONDS, TimeUnit.SECONDS);
    }

    /** Adds a sample, unless the last one is too recent. The series begins again if the clock was set back. */
    synchronized void take(NodeStatus status, long millis) {
        Totals before = last;
        long nanos = metrics.config().clock().monotonicTime(); // the wall clock only labels the samples
        if (before != null && TimeUnit.NANOSECONDS.toMillis(nanos - before.nanos()) < MIN_STEP_MILLIS) {
            return;
        }
        Totals now = new Totals(
                millis,
                nanos,
                count("holdfast.outcomes"),
                count("holdfast.answers"),
                status,
                histogram("holdfast.request"),
                histogram("holdfast.log.fsync"));
        last = now;
        if (before == null || millis < before.millis()) {
            samples.clear();
        } else {
            samples.removeIf(old -> millis - old.getTimeMillis() > KEPT_MILLIS);
            samples.add(between(before, now));
        }
    }

    synchronized NodeSeries after(long millis) {
        return NodeSeries.newBuilder()
                .addAllSamples(samples.stream()
                        .filter(each -> each.getTimeMillis() > millis)
                        .toList())
                .build();
    }

    private static NodeSample between(Totals before, Totals now) {
        double seconds = (now.nanos() - before.nanos()) / 1e9;
        // A node that is not ready may load a snapshot, whose revisions are no load.
        long revisions = before.status().getNotReady().isEmpty()
                ? now.status().getRevision() - before.status().getRevision()
                : 0;
        NodeSample.Builder sample = NodeSample.newBuilder()
                .setTimeMillis(now.millis())
                .setCommandsPerSecond((now.commands() - before.commands()) / seconds)
                .setQueriesPerSecond((now.queries() - before.queries()) / seconds)
                .setRevisionsPerSecond(Math.max(0, revisions) / seconds)
                .setDiskUsedBytes(now.status().getDiskUsedBytes())
                .setDiskFreeBytes(now.status().getDiskFreeBytes())
                .setSessions(now.status().getSessions());
        quantile(0.5, before.requests(), now.requests()).ifPresent(sample::setRequestP50Millis);
        quantile(0.99, before.requests(), now.requests()).ifPresent(sample::setRequestP99Millis);
        quantile(0.99, before.syncs(), now.syncs()).ifPresent(sample::setSyncP99Millis);
        return sample.build();
    }

    private double count(String name) {
        return metrics.find(name).counters().stream()
                .mapToDouble(Counter::count)
                .sum();
    }

    private Map<Double, Double> histogram(String name) {
        Map<Double, Double> counts = new TreeMap<>();
        for (Timer timer : metrics.find(name).timers()) {
            HistogramSnapshot snapshot = timer.takeSnapshot();
            double total = (double) snapshot.count();
            for (CountAtBucket bucket : snapshot.histogramCounts()) {
                // The snapshot is not atomic. A bucket above the total would make the next sample find a slow event.
                total = Math.max(total, bucket.count());
                counts.merge(bucket.bucket(TimeUnit.MILLISECONDS), bucket.count(), Double::sum);
            }
            counts.merge(Double.MAX_VALUE, total, Double::sum);
        }
        return counts;
    }

    /** Interpolates within a bucket, as {@code histogram_quantile} of Prometheus does. */
    private static OptionalDouble quantile(double share, Map<Double, Double> before, Map<Double, Double> now) {
        double rank = share * (now.getOrDefault(Double.MAX_VALUE, 0.0) - before.getOrDefault(Double.MAX_VALUE, 0.0));
        double lower = 0;
        double below = 0;
        for (Map.Entry<Double, Double> bucket : now.entrySet()) {
            double upper = bucket.getKey() == Double.MAX_VALUE ? lower : bucket.getKey();
            double count = bucket.getValue() - before.getOrDefault(bucket.getKey(), 0.0);
            if (rank > 0 && count >= rank) {
                return OptionalDouble.of(lower + (upper - lower) * (rank - below) / (count - below));
            }
            lower = upper;
            below = count;
        }
        return OptionalDouble.empty();
    }

    @Override
    public void close() {
        Optional.ofNullable(thread).ifPresent(ScheduledExecutorService::shutdown);
    }
}
