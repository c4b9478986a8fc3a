// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.metrics;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

/**
 * Metrics of the thread that applies entries: {@code holdfast.apply} is the time to apply one entry, and {@code
 * holdfast.apply.backlog} is the number of items that later entries must still apply.
 */
public final class ApplyMetrics {
    private final MeterRegistry registry;
    private final Timer applied;
    private final SnapshotMetrics snapshots;
    private final DiskWaits waits;
    private final AtomicLong backlog = new AtomicLong();

    public ApplyMetrics(MeterRegistry registry) {
        this.registry = registry;
        applied = LatencyTimers.register(registry, "holdfast.apply", "Time to apply one log entry");
        snapshots = new SnapshotMetrics(registry);
        waits = new DiskWaits(registry, System::nanoTime);
        Gauge.builder("holdfast.apply.backlog", backlog, AtomicLong::get)
                .description("Items that later log entries must still apply")
                .register(registry);
    }

    /** Records the time to apply one entry. */
    public void applied(long nanos) {
        applied.record(nanos, TimeUnit.NANOSECONDS);
    }

    /** Records the number of items that later entries must still apply. */
    public void backlog(long items) {
        backlog.set(items);
    }

    public SnapshotMetrics snapshots() {
        return snapshots;
    }

    public DiskWaits waits() {
        return waits;
    }

    /** Returns the receiver of the nanoseconds that a member takes to confirm entries. */
    public LongConsumer roundTrips(String peer) {
        Timer timer = LatencyTimers.register(
                registry, "holdfast.peer.round.trip", "Time until a member confirms entries", Tags.of("peer", peer));
        return nanos -> timer.record(nanos, TimeUnit.NANOSECONDS);
    }
}
