// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;

/**
 * Creates timers with the histogram buckets for latencies of a node. They have no percentiles, because only buckets can
 * be added for several nodes and times.
 */
public final class LatencyTimers {
    /** Buckets around the 50 ms to apply one entry, the TTL of a session, and the delays of disks and networks. */
    private static final Duration[] BUCKETS = {
        Duration.ofNanos(100_000),
        Duration.ofMillis(1),
        Duration.ofMillis(2),
        Duration.ofMillis(5),
        Duration.ofMillis(10),
        Duration.ofMillis(20),
        Duration.ofMillis(50),
        Duration.ofMillis(100),
        Duration.ofMillis(200),
        Duration.ofMillis(500),
        Duration.ofSeconds(1),
        Duration.ofSeconds(2),
        Duration.ofSeconds(10)
    };

    private LatencyTimers() {}

    /** Registers a timer with these buckets. */
    public static Timer register(MeterRegistry registry, String name, String description) {
        return register(registry, name, description, Tags.empty());
    }

    /** Registers a timer with these buckets and with labels. */
    public static Timer register(MeterRegistry registry, String name, String description, Tags tags) {
        return Timer.builder(name)
                .description(description)
                .tags(tags)
                .serviceLevelObjectives(BUCKETS)
                .register(registry);
    }
}
