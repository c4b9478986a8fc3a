// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway;

import io.holdfast.protocol.v1.SessionEnded;
import io.holdfast.server.metrics.LatencyTimers;
import io.holdfast.server.metrics.LimitMetrics;
import io.holdfast.server.raft.LogBatch;
import io.holdfast.statemachine.core.ApplyResult;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.concurrent.TimeUnit;

/** Metrics of the gateway. */
public final class GatewayMetrics {
    private final RequestMetrics requests;
    private final Counter opened;
    private final Counter closed;
    private final Counter expired;
    private final Counter lost;
    private final DistributionSummary batchItems;
    private final DistributionSummary batchBytes;
    private final Timer commits;
    private final LimitMetrics limits;

    private final Counter slowStreams;
    private final Counter failedStreams;
    private final MeterRegistry registry;

    public GatewayMetrics(MeterRegistry registry) {
        limits = new LimitMetrics(registry);
        this.registry = registry;
        slowStreams = Counter.builder("holdfast.streams.slow")
                .description("Streams that were ended because their clients read results too slowly")
                .register(registry);
        failedStreams = Counter.builder("holdfast.streams.failed")
                .description("Streams that were ended because a frame could not be sent")
                .register(registry);
        requests = new RequestMetrics(registry);
        opened = sessionCounter(registry, "opened", "Sessions that this node has opened as the leader");
        closed = sessionCounter(registry, "closed", "Sessions that their clients have closed");
        expired = sessionCounter(registry, "expired", "Sessions that have expired");
        lost = sessionCounter(registry, "lost", "Sessions that their clients have reported as lost");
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
                registry, "holdfast.commit", "Time from appending a log entry until it is" + " applied");
    }

    /** Returns the metrics of the limits of the node. */
    public LimitMetrics limits() {
        return limits;
    }

    void watch(EntryPace pace) {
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

    RequestMetrics requests() {
        return requests;
    }

    /** Counts the sessions that an entry has opened and ended. */
    void sessions(ApplyResult applied) {
        applied.opened().forEach(session -> opened.increment());
        applied.ended()
                .forEach(ended -> (ended.reason() == SessionEnded.Reason.EXPIRED ? expired : closed).increment());
    }

    void sessionLost() {
        lost.increment();
    }

    private static Counter sessionCounter(MeterRegistry registry, String event, String description) {
        return Counter.builder("holdfast.sessions." + event)
                .description(description)
                .register(registry);
    }

    /** Registers gauges of the unsent bytes and of the paused streams. */
    void watch(FlowControl flow) {
        Gauge.builder("holdfast.unsent.bytes", flow, each -> each.unsentBytes().get())
                .description("Results that clients have not read")
                .baseUnit("bytes")
                .register(registry);
        Gauge.builder("holdfast.streams.paused", flow, FlowControl::paused)
                .description("Streams that are not read, because they or the node hold too many requests")
                .register(registry);
    }

    void endedSlow(String limit) {
        slowStreams.increment();
        limits.refused(limit);
    }

    void streamFailed() {
        failedStreams.increment();
    }
}
