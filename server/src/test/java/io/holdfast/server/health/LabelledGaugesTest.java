// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.List;
import org.junit.jupiter.api.Test;

class LabelledGaugesTest {
    @Test
    void name_cannotForgeASeries() {
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        new LabelledGauges<String>(registry, "name", name -> name)
                .add("items", "Items", name -> 1)
                .set(List.of("a\"} 2\nforged"));

        assertThat(registry.scrape().lines().filter(line -> !line.startsWith("#")))
                .containsExactly("holdfast_items{name=\"a\\\"} 2\\nforged\"} 1.0");
    }
}
