// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.metrics;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/** Running operations of a node that can wait for its disk, and the time of a sync. Safe for any thread. */
public final class DiskWaits {
    private final Map<Part, WaitTracker> parts = new EnumMap<>(Part.class);
    private final LongSupplier clock;
    private long lastSync = -1;
    private long lastSyncBegan;
    private volatile long syncNanos;

    /** Kind of operation. */
    public enum Part {
        /** A write, sync, truncation or purge of the Raft log. */
        LOG,
        /** A read or write of RocksDB. */
        STORE,
        /** A write and sync of the log mark. */
        MARK,
        /** The time in which committed entries wait, and none is applied. */
        APPLY,
        /** A request of another node. Ratis writes the term, the vote and received snapshots during one. */
        REQUESTS,
        /** The writing of a snapshot. */
        SNAPSHOT;

        /** Returns the name in metrics and messages. */
        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** @param nanos the monotonic clock */
    public DiskWaits(MeterRegistry registry, LongSupplier nanos) {
        this.clock = nanos;
        for (Part part : Part.values()) {
            parts.put(part, register(registry, part.label(), nanos));
        }
    }

    /** Returns a new tracker that the metric {@code holdfast.disk.wait.seconds} shows with a label. */
    public static WaitTracker register(MeterRegistry registry, String part, LongSupplier nanos) {
        WaitTracker tracker = new WaitTracker(nanos);
        Gauge.builder("holdfast.disk.wait.seconds", () -> tracker.waitingNanos() / 1e9)
                .description("Time since the oldest running operation of this part began")
                .tag("part", part)
                .register(registry);
        return tracker;
    }

    public WaitTracker of(Part part) {
        return Objects.requireNonNull(parts.get(part));
    }

    /** Records the nanoseconds of one small write with its sync, which has just ended. */
    public synchronized void synced(long nanos) {
        syncNanos = lastSync < 0 ? nanos : Math.min(lastSync, nanos);
        lastSync = nanos;
        lastSyncBegan = clock.getAsLong() - nanos;
    }

    /** Returns the nanoseconds since the last recorded sync began; empty if there is none. */
    public synchronized OptionalLong syncAgeNanos() {
        return lastSync < 0 ? OptionalLong.empty() : OptionalLong.of(clock.getAsLong() - lastSyncBegan);
    }

    /**
     * Returns the usual nanoseconds of a sync: the faster one of the last two. So one hang, or one pause of the
     * process, does not count.
     */
    public long syncNanos() {
        return syncNanos;
    }
}
