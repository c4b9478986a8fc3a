// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.log;

import io.holdfast.server.metrics.LatencyTimers;
import io.holdfast.server.raft.LogBatch;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.concurrent.TimeUnit;

/** Metrics of the entries that a leader appends. */
final class BatchMetrics {
    private final DistributionSummary batchItems;
    private final DistributionSummary batchBytes;
    private final Timer commits;

    BatchMetrics(MeterRegistry registry, EntryPace pace) {
        batchItems = DistributionSummary.builder("holdfast.batch.items")
                .description("Items in one log entry")
                .serviceLevelObjectives(1, 4, 16, 64, 256, 1024)
                .register(registry);
        batchBytes = DistributionSummary.builder("holdfast.batch.bytes")
                .description("Bytes of one log entry")
                .serviceLevelObjectives(1 << 8, 1 << 12, 1 << 16, 1 << 20)
                .baseUnit("bytes")
                .register(registry);
        commits = LatencyTimers.register(
                registry, "holdfast.commit", "Time from appending a log entry until it is applied");
        Gauge.builder("holdfast.apply.budget", pace, EntryPace::units)
                .description("Budget of work of the next log entry; less than " + EntryPace.MOST_UNITS
                        + " while the processor is busy")
                .register(registry);
    }

    /** Records the size of a batch that is about to be appended. */
    void appending(LogBatch batch) {
        batchItems.record(batch.entry().getItemsCount());
        batchBytes.record(batch.getContent().size());
    }

    /** Records the time from appending a batch until it was applied. */
    void applied(long nanos) {
        commits.record(nanos, TimeUnit.NANOSECONDS);
    }
}
