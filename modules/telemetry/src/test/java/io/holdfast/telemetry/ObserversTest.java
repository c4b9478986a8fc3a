// SPDX-License-Identifier: Apache-2.0
package io.holdfast.telemetry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.errors.NoSuchObjectException;
import io.holdfast.testing.HoldfastTestCluster;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.context.Context;
import io.opentelemetry.sdk.testing.junit5.OpenTelemetryExtension;
import io.opentelemetry.sdk.trace.data.SpanData;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests both observers on a real client, behind an observer that fails. */
@Tag("slow")
class ObserversTest {
    @RegisterExtension
    static final OpenTelemetryExtension traces = OpenTelemetryExtension.create();

    private final MeterRegistry registry = new SimpleMeterRegistry();

    @Test
    void calls_becomeTimersAndChildSpans() {
        Span parent = traces.getOpenTelemetry()
                .getTracer("test")
                .spanBuilder("parent")
                .startSpan();
        try (HoldfastTestCluster cluster = HoldfastTestCluster.start(1);
                HoldfastClient client = cluster.connect(builder -> builder.addObserver(operation -> null)
                        .addObserver(new MicrometerObserver(registry))
                        .addObserver(new OpenTelemetryObserver(traces.getOpenTelemetry())))) {
            Context.current().with(parent).wrap(() -> use(client)).run();
        }

        assertThat(count("lock.acquire", "done")).isEqualTo(1);
        assertThat(count("lock.acquire", "timed_out")).isEqualTo(1);
        assertThat(count("inspect", "no_such_object")).isEqualTo(1);
        assertThat(count("rpc.StaleRead", "done")).isEqualTo(1);
        assertThat(span("lock.acquire").getParentSpanContext()).isEqualTo(parent.getSpanContext());
        assertThat(span("rpc.StaleRead").getParentSpanContext()).isEqualTo(parent.getSpanContext());
        assertThat(span("inspect").getStatus().getStatusCode()).isEqualTo(StatusCode.ERROR);
    }

    private static void use(HoldfastClient client) {
        assertThat(client.lock("lock").tryLock()).isTrue();
        assertThat(client.lock("lock").tryLock()).isFalse();
        assertThatThrownBy(() -> client.inspect("missing")).isInstanceOf(NoSuchObjectException.class);
        assertThat(client.event("event").isSetStale().value()).isFalse();
    }

    private long count(String operation, String result) {
        return registry.get("holdfast.client.calls")
                .tags("operation", operation, "result", result)
                .timer()
                .count();
    }

    private static SpanData span(String name) {
        return traces.getSpans().stream()
                .filter(span -> span.getName().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
