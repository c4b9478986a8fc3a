// SPDX-License-Identifier: Apache-2.0
package io.holdfast.telemetry;

import io.holdfast.client.observe.CallObserver;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import java.util.Set;

/**
 * Records each call of a client as a span, whose parent is the current span of the calling thread. This class is
 * thread-safe, and several clients may share an instance.
 *
 * <pre>{@code
 * HoldfastClient.builder().addresses(addresses).addObserver(new OpenTelemetryObserver(telemetry)).connect();
 * }</pre>
 */
public final class OpenTelemetryObserver implements CallObserver {
    private static final Set<String> NORMAL_RESULTS = Set.of("done", "timed_out", "cancelled");

    private final Tracer tracer;

    /**
     * Creates the observer.
     *
     * @param telemetry not null
     */
    public OpenTelemetryObserver(OpenTelemetry telemetry) {
        this.tracer = telemetry.getTracer("io.holdfast.client");
    }

    @Override
    public CallObserver.Call begin(String operation) {
        Span span = tracer.spanBuilder(operation)
                .setSpanKind(SpanKind.CLIENT)
                .setAttribute("db.system.name", "holdfast")
                .setAttribute("db.operation.name", operation)
                .startSpan();
        return result -> {
            span.setAttribute("db.response.status_code", result);
            if (!NORMAL_RESULTS.contains(result)) {
                span.setStatus(StatusCode.ERROR, result);
            }
            span.end();
        };
    }
}
