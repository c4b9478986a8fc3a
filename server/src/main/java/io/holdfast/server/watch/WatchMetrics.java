// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.watch;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** Metrics of the watches of a node. Safe for any thread. */
final class WatchMetrics {
    /** Reason for which the node ends a watch. */
    enum End {
        COMPACTED,
        DENIED,
        REFUSED,
        UNAVAILABLE,
        FAILED
    }

    private final Counter messages;
    private final Counter bytes;
    private final Counter historyReads;
    private final Map<End, Counter> ends = new EnumMap<>(End.class);

    WatchMetrics(MeterRegistry registry, WatchLimits limits) {
        Gauge.builder("holdfast.watches", limits, WatchLimits::open)
                .description("Open watches of this node")
                .register(registry);
        messages = Counter.builder("holdfast.watch.messages")
                .description("Messages to watchers, with events or progress")
                .register(registry);
        bytes = Counter.builder("holdfast.watch.sent.bytes")
                .description("Size of the messages to watchers")
                .baseUnit("bytes")
                .register(registry);
        historyReads = Counter.builder("holdfast.watch.history.reads")
                .description("Pages that were read from the store for watchers that are behind")
                .register(registry);
        for (End reason : End.values()) {
            ends.put(
                    reason,
                    Counter.builder("holdfast.watches.ended")
                            .description("Watches that this node has ended or refused")
                            .tag("reason", reason.name().toLowerCase(Locale.ROOT))
                            .register(registry));
        }
    }

    void sent(int size) {
        messages.increment();
        bytes.increment(size);
    }

    void historyRead() {
        historyReads.increment();
    }

    void ended(End reason) {
        Objects.requireNonNull(ends.get(reason)).increment();
    }
}
