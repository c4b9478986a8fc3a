// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.server.metrics.LatencyTimers;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Histograms of requests by type, kind and result, and counters of refusals by code. Safe for any thread. */
final class RequestMetrics {
    /** End of a measured request. */
    enum End {
        DONE,
        TIMED_OUT,
        REFUSED,
        /** The command waits, and its session has too many waits to measure each of them. */
        PARKED
    }

    private final MeterRegistry registry;
    private final Map<Enum<?>, Map<End, Timer>> timers = new ConcurrentHashMap<>();
    private final Map<RefusalCode, Counter> refusals = new EnumMap<>(RefusalCode.class);
    private final Counter outcomes;
    private final Counter answers;

    RequestMetrics(MeterRegistry registry) {
        this.registry = registry;
        outcomes = Counter.builder("holdfast.outcomes")
                .description("Outcomes of commands that were sent to clients")
                .register(registry);
        answers = Counter.builder("holdfast.answers")
                .description("Queries that were answered")
                .register(registry);
        for (RefusalCode code : RefusalCode.values()) {
            // A counter must exist before its first event, or Prometheus computes no increase for that event.
            refusals.put(
                    code,
                    Counter.builder("holdfast.refusals")
                            .description("Commands and queries that were refused")
                            .tag("code", label(code))
                            .register(registry));
        }
    }

    /** Records a request. Its kind is the operation case of a command, or the question case of a query. */
    void record(Enum<?> kind, End end, long nanos) {
        timers.computeIfAbsent(kind, absent -> new ConcurrentHashMap<>())
                .computeIfAbsent(end, absent -> timer(kind, end))
                .record(nanos, TimeUnit.NANOSECONDS);
    }

    void countOutcome() {
        outcomes.increment();
    }

    void countAnswer() {
        answers.increment();
    }

    /** Counts a refusal, and returns {@link End#REFUSED}. */
    End refused(Refusal refusal) {
        Objects.requireNonNull(refusals.get(refusal.getCode())).increment();
        return End.REFUSED;
    }

    private Timer timer(Enum<?> kind, End end) {
        Tags tags = Tags.of("type", kind instanceof Command.OperationCase ? "command" : "query")
                .and("kind", label(kind))
                .and("result", label(end));
        return LatencyTimers.register(
                registry, "holdfast.request", "Time from a request until its result, including waits", tags);
    }

    private static String label(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }
}
