// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import io.holdfast.protocol.v1.SessionEnded;
import io.holdfast.server.metrics.LimitMetrics;
import io.holdfast.statemachine.core.ApplyResult;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;

/** Metrics of the gateway. */
public final class GatewayMetrics {
    private final RequestMetrics requests;
    private final Counter opened;
    private final Counter closed;
    private final Counter expired;
    private final Counter lost;
    private final LimitMetrics limits;

    private final Counter slowStreams;
    private final Counter failedStreams;
    private final Counter plainStreams;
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
        plainStreams = Counter.builder("holdfast.streams.plain")
                .description("Connections that have chosen plain frames instead of gRPC")
                .register(registry);
        requests = new RequestMetrics(registry);
        opened = sessionCounter(registry, "opened", "Sessions that this node has opened as the leader");
        closed = sessionCounter(registry, "closed", "Sessions that their clients have closed");
        expired = sessionCounter(registry, "expired", "Sessions that have expired");
        lost = sessionCounter(registry, "lost", "Sessions that their clients have reported as lost");
    }

    public MeterRegistry registry() {
        return registry;
    }

    /** Returns the metrics of the limits of the node. */
    public LimitMetrics limits() {
        return limits;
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
        Gauge.builder(
                        "holdfast.unsent.bytes",
                        flow,
                        each -> each.totals().unsent().get())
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

    public void plainFramesChosen() {
        plainStreams.increment();
    }

    public void streamFailed() {
        failedStreams.increment();
    }
}
