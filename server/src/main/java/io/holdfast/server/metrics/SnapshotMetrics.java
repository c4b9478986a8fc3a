// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Duration, failures and age of the snapshots that a node takes. Safe for any thread. */
public final class SnapshotMetrics {
    private final Timer duration;
    private final Counter failures;
    private final AtomicLong lastAt = new AtomicLong(System.nanoTime());

    SnapshotMetrics(MeterRegistry registry) {
        duration = LatencyTimers.register(registry, "holdfast.snapshot.duration", "Time to write a snapshot");
        failures = Counter.builder("holdfast.snapshot.failures")
                .description("Snapshots that could not be written")
                .register(registry);
        Gauge.builder("holdfast.snapshot.age.seconds", lastAt, at -> (System.nanoTime() - at.get()) / 1e9)
                .description("Time since the last snapshot, or since the start of the node")
                .register(registry);
    }

    public void taken(long nanos) {
        duration.record(nanos, TimeUnit.NANOSECONDS);
        lastAt.set(System.nanoTime());
    }

    public void failed() {
        failures.increment();
    }
}
