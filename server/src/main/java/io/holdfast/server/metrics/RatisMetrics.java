// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.ratis.metrics.MetricRegistries;
import org.apache.ratis.metrics.MetricRegistryInfo;
import org.apache.ratis.metrics.RatisMetricRegistry;
import org.apache.ratis.util.TimeDuration;

/**
 * Passes the metrics of Ratis to the registry of the node that they belong to. Ratis loads this class as a service,
 * once for each process. Its default implementation has only percentiles, which cannot be added for several nodes.
 */
public final class RatisMetrics extends MetricRegistries {
    private static final Map<String, Sink> NODES = new ConcurrentHashMap<>();

    private final Map<MetricRegistryInfo, RatisComponent> components = new ConcurrentHashMap<>();

    private record Sink(MeterRegistry registry, WaitTracker logTasks) {}

    /** Creates the service. Ratis calls this constructor by reflection. */
    public RatisMetrics() {}

    /** Sets the receivers of the measurements of a Raft peer. Must be called before the peer starts. */
    public static void attach(String peer, MeterRegistry registry, DiskWaits waits) {
        NODES.put(peer, new Sink(registry, waits.of(DiskWaits.Part.LOG)));
    }

    /** Removes the metrics of a Raft peer that has stopped. */
    public static void detach(String peer) {
        NODES.remove(peer);
        global().getMetricRegistryInfos().stream()
                .filter(info -> info.getPrefix().startsWith(peer))
                .forEach(global()::remove);
    }

    @Override
    public RatisMetricRegistry create(MetricRegistryInfo info) {
        return components.computeIfAbsent(info, absent -> {
            Sink sink = sinkOf(info);
            return new RatisComponent(info, sink.registry(), sink.logTasks());
        });
    }

    private static Sink sinkOf(MetricRegistryInfo info) {
        return NODES.entrySet().stream()
                .filter(node -> info.getPrefix().startsWith(node.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                // discards all measurements
                .orElseGet(() -> new Sink(new CompositeMeterRegistry(), new WaitTracker(System::nanoTime)));
    }

    @Override
    public boolean remove(MetricRegistryInfo info) {
        RatisComponent removed = components.remove(info);
        if (removed != null) {
            removed.removeGauges();
        }
        return removed != null;
    }

    @Override
    public void clear() {
        getMetricRegistryInfos().forEach(this::remove);
    }

    @Override
    public Optional<RatisMetricRegistry> get(MetricRegistryInfo info) {
        return Optional.ofNullable(components.get(info));
    }

    @Override
    public Set<MetricRegistryInfo> getMetricRegistryInfos() {
        return Set.copyOf(components.keySet());
    }

    @Override
    public Collection<RatisMetricRegistry> getMetricRegistries() {
        return List.copyOf(components.values());
    }

    // The endpoint /metrics replaces the reporters of Ratis.

    @Override
    public void addReporterRegistration(Consumer<RatisMetricRegistry> start, Consumer<RatisMetricRegistry> stop) {}

    @Override
    public void removeReporterRegistration(Consumer<RatisMetricRegistry> start, Consumer<RatisMetricRegistry> stop) {}

    @Override
    public void enableJmxReporter() {}

    @Override
    public void enableConsoleReporter(TimeDuration period) {}
}
