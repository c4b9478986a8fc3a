// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Outcome;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;

class RequestTimesTest {
    @Test
    void results_areCounted_evenIfTheirRequestsArrivedOnAnEarlierStream() {
        MeterRegistry registry = new SimpleMeterRegistry();
        RequestTimes times = new RequestTimes(new RequestMetrics(registry));

        times.parked(1);
        times.end(1, Outcome.getDefaultInstance());
        times.end(2, Outcome.getDefaultInstance());
        times.end(1, Answer.getDefaultInstance());

        assertThat(registry.get("holdfast.outcomes").counter().count()).isEqualTo(2);
        assertThat(registry.get("holdfast.answers").counter().count()).isEqualTo(1);
    }
}
