// SPDX-License-Identifier: Apache-2.0
package io.holdfast.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.client.HoldfastClientBuilder;
import io.holdfast.telemetry.MicrometerObserver;
import io.holdfast.telemetry.OpenTelemetryObserver;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The metrics of a node, and the metrics and spans of a client. */
final class Metrics {
    /** Holdfast's own names, and one of each group of the JVM. The others depend on libraries and on the collector. */
    private static final String NAMES = "holdfast_\\w+|process_files_\\w+|process_cpu_usage|jvm_memory_used_bytes"
            + "|jvm_threads_live_threads|jvm_gc_live_data_size_bytes";

    /** Labels whose values are the same in each run. Queries select by them. */
    private static final Set<String> FIXED_LABELS = Set.of("limit", "code", "le", "port", "type");

    /** Prefix of the operations of a client whose results depend on the timing of its end. */
    private static final String STREAMS = "rpc.";

    private static final Pattern TYPE = Pattern.compile("(?m)^# TYPE (" + NAMES + ") (\\w+)$");
    private static final Pattern SAMPLE = Pattern.compile("(?m)^(holdfast_\\w+)(\\{.*})? (\\S+)$");
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"([^\"]*)\"");

    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final InMemorySpanExporter spans = InMemorySpanExporter.create();

    HoldfastClientBuilder observe(HoldfastClientBuilder client) {
        SdkTracerProvider tracers = SdkTracerProvider.builder()
                .addSpanProcessor(SimpleSpanProcessor.create(spans))
                .build();
        return client.addObserver(new MicrometerObserver(meters))
                .addObserver(new OpenTelemetryObserver(
                        OpenTelemetrySdk.builder().setTracerProvider(tracers).build()));
    }

    /** Returns the facts of the observed client and of a node's page, after checking that the page is complete. */
    Facts facts(String page) {
        assertThat(declared().filter(name -> !page.contains("# TYPE " + name.replace('.', '_'))))
                .as("metrics in the sources that the node does not show; let Scenario cause each")
                .isEmpty();
        Facts facts = ofNode(page);
        for (Meter meter : meters.getMeters()) {
            if (meter.getId().getTags().stream().anyMatch(tag -> tag.getValue().startsWith(STREAMS))) {
                continue;
            }
            String subject = "client metric " + meter.getId().getName();
            facts.add(subject, "is a " + meter.getId().getType());
            meter.getId().getTags().forEach(tag -> facts.add(subject, "has " + tag.getKey() + "=" + tag.getValue()));
        }
        for (SpanData span : spans.getFinishedSpanItems()) {
            if (span.getName().startsWith(STREAMS)) {
                continue;
            }
            String subject = "span " + span.getName();
            facts.add(
                    subject,
                    "is a " + span.getKind() + " span of "
                            + span.getInstrumentationScopeInfo().getName());
            span.getAttributes().forEach((key, value) -> facts.add(subject, "has " + key.getKey() + "=" + value));
        }
        return facts;
    }

    static Facts ofNode(String page) {
        Facts facts = new Facts();
        TYPE.matcher(page).results().forEach(type -> facts.add("metric " + type.group(1), "is a " + type.group(2)));
        for (Matcher sample = SAMPLE.matcher(page); sample.find(); ) {
            String subject = "metric " + sample.group(1);
            facts.add(subject, "has samples");
            for (Matcher label = LABEL.matcher(String.valueOf(sample.group(2))); label.find(); ) {
                String name = label.group(1);
                facts.add(subject, "has the label " + (FIXED_LABELS.contains(name) ? label.group() : name));
                // The limit of TCP connections depends on the file descriptors of the process.
                if (sample.group(1).equals("holdfast_limit") && !label.group(2).equals("tcp-connections")) {
                    facts.atLeast("limit " + label.group(2), (long) Double.parseDouble(sample.group(3)));
                }
            }
        }
        return facts;
    }

    /** Returns the names in the sources, because a node registers some metrics only when it needs them. */
    private static Stream<String> declared() {
        return Sources.files("server/src/main/java").stream()
                .map(Sources::text)
                .filter(text -> text.contains("micrometer"))
                .flatMap(text -> Stream.of(
                                Sources.matches(text, "\"holdfast\\.([a-z.]+)\""),
                                Sources.matches(text, "\\.add\\(\\s*\"([a-z.]+)\",\\s*\""))
                        .flatMap(List::stream))
                .map(name -> "holdfast." + name);
    }
}
