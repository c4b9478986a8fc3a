// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.ratis.metrics.LongCounter;
import org.apache.ratis.metrics.MetricRegistryInfo;
import org.apache.ratis.metrics.RatisMetricRegistry;
import org.apache.ratis.metrics.Timekeeper;

/** Metrics of one component of Ratis. A peer id in a name becomes the label {@code peer}. Safe for any thread. */
final class RatisComponent implements RatisMetricRegistry {
    private static final Pattern PEER = Pattern.compile("(?:follower_)?([\\w-]+)~[0-9a-f]+_?");
    private static final String DESCRIPTION = "Metric of Apache Ratis";

    /** Metrics that alerts and dashboards use. Their names must not change with the version of Ratis. */
    private static final Map<String, String> STABLE_NAMES = Map.of("ratis.log_worker.sync_time", "holdfast.log.fsync");

    private final MetricRegistryInfo info;
    private final MeterRegistry registry;
    private final WaitTracker logTasks;
    private final Map<String, Timekeeper> timers = new ConcurrentHashMap<>();
    private final Map<String, LongCounter> counters = new ConcurrentHashMap<>();
    private final Map<String, Gauge> gauges = new ConcurrentHashMap<>();

    /** Counter of events. It ignores decrements: the server of Ratis 3.3.1 makes none. */
    private record Events(Counter counter) implements LongCounter {
        @Override
        public void inc(long count) {
            counter.increment((double) count);
        }

        @Override
        public void dec(long count) {}

        @Override
        public long getCount() {
            return (long) counter.count();
        }
    }

    RatisComponent(MetricRegistryInfo info, MeterRegistry registry, WaitTracker logTasks) {
        this.logTasks = logTasks;
        this.info = info;
        this.registry = registry;
    }

    @Override
    public Timekeeper timer(String name) {
        return timers.computeIfAbsent(name, absent -> {
            Timer timer = LatencyTimers.register(registry, nameOf(name), DESCRIPTION, tags(name));
            return isLogTask(name) ? () -> beginLogTask(timer) : () -> begin(timer);
        });
    }

    /** Returns whether a timer encloses a task of the thread that writes the log. Each access to its files is one. */
    private boolean isLogTask(String name) {
        return info.getMetricsComponentName().equals("log_worker") && name.endsWith("ExecutionTime");
    }

    private Timekeeper.Context begin(Timer timer) {
        Timer.Sample sample = Timer.start(registry);
        return () -> sample.stop(timer);
    }

    private Timekeeper.Context beginLogTask(Timer timer) {
        WaitTracker.Wait wait = logTasks.begin();
        return () -> {
            long nanos = wait.end();
            timer.record(nanos, TimeUnit.NANOSECONDS);
            return nanos;
        };
    }

    @Override
    public LongCounter counter(String name) {
        return counters.computeIfAbsent(
                name,
                absent -> new Events(Counter.builder(nameOf(name))
                        .description(DESCRIPTION)
                        .tags(tags(name))
                        .register(registry)));
    }

    @Override
    public <T> void gauge(String name, Supplier<Supplier<T>> source) {
        Supplier<T> value = source.get();
        // An earlier incarnation of a peer has a gauge with the same labels.
        registry.find(nameOf(name)).tags(tags(name)).gauges().forEach(registry::remove);
        gauges.put(
                name,
                Gauge.builder(nameOf(name), () -> value.get() instanceof Number number ? number : Double.NaN)
                        .description(DESCRIPTION)
                        .tags(tags(name))
                        .register(registry));
    }

    @Override
    public boolean remove(String name) {
        Gauge removed = gauges.remove(name);
        return removed != null && registry.remove(removed) != null;
    }

    /** Removes the gauges. Counters and timers remain, so that they continue in the next term. */
    void removeGauges() {
        gauges.keySet().forEach(this::remove);
    }

    @Override
    public MetricRegistryInfo getMetricRegistryInfo() {
        return info;
    }

    private String nameOf(String name) {
        String words = PEER.matcher(name)
                .replaceFirst("")
                .replaceAll("(?<=[a-z])(?=[A-Z])", "_")
                .toLowerCase(Locale.ROOT);
        // Prometheus reserves the suffix _count for histograms.
        String full = "ratis." + info.getMetricsComponentName() + "." + words.replaceFirst("_count$", "");
        return STABLE_NAMES.getOrDefault(full, full);
    }

    private static Tags tags(String name) {
        Matcher peer = PEER.matcher(name);
        return peer.find() ? Tags.of("peer", peer.group(1)) : Tags.empty();
    }
}
