// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.v1.NamedObject;
import io.holdfast.protocol.v1.NodeSample;
import io.holdfast.protocol.v1.NodeStatus;
import io.holdfast.protocol.v1.QueueTrend;
import io.holdfast.server.metrics.LatencyTimers;
import io.holdfast.statemachine.OperatorView.QueueCounts;
import io.micrometer.core.instrument.MockClock;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests the figures that the console derives from counters at two times. */
class RatesTest {
    @Test
    void sample_hasOnlyTheEventsOfItsPeriod_andIsKeptForAnHour() {
        MockClock clock = new MockClock();
        var metrics = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT, new PrometheusRegistry(), clock);
        var requests = LatencyTimers.register(metrics, "holdfast.request", "");
        Samples samples = new Samples(metrics);
        NodeStatus status = NodeStatus.getDefaultInstance();
        requests.record(Duration.ofSeconds(5));
        samples.take(status, 0);
        requests.record(Duration.ofMillis(12));
        metrics.counter("holdfast.outcomes").increment(30);
        clock.addSeconds(10);
        samples.take(status, 5_000); // the wall clock was set back by 5 s
        samples.take(status, 10_001);
        requests.record(Duration.ofMinutes(1));
        clock.addSeconds(10);
        samples.take(status, 20_000);

        assertThat(samples.after(0).getSamplesList())
                .extracting(NodeSample::getCommandsPerSecond)
                .containsExactly(3.0, 0.0);
        assertThat(samples.after(0).getSamplesList())
                .extracting(NodeSample::getRequestP50Millis)
                .containsExactly(15.0, 10_000.0);
        clock.addSeconds(3_595);
        samples.take(status, 3_615_000);
        assertThat(samples.after(0).getSamplesList())
                .extracting(NodeSample::hasRequestP50Millis)
                .containsExactly(true, false);
    }

    @Test
    void queue_hasTheRatesOfTheLastMinute_andTheAgeSinceAnItemWasFound() {
        QueueTrends trends = new QueueTrends();
        QueueTrend trend = QueueTrend.getDefaultInstance();
        for (long second = 0; second <= 600; second++) {
            long size = 5_000 + 3 * second;
            trend = trends.observe(
                    new QueueCounts(
                            NamedObject.getDefaultInstance(),
                            size,
                            size,
                            1 + 2 * second,
                            5_000 + 5 * second,
                            5 * second),
                    second * 1_000);
        }
        assertThat(trend.getGrowth()).isEqualTo(180);
        assertThat(trend.getAddedPerSecond()).isEqualTo(5);
        assertThat(trend.getRemovedPerSecond()).isEqualTo(2);
        assertThat(trends.minAge(0, 1_201, 600_000)).isEqualTo(600_000);
        assertThat(trends.minAge(0, 7_950, 600_000)).isEqualTo(10_000);
    }
}
