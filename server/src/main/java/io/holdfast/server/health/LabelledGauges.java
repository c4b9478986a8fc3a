// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.health;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/** Gauges for each element of a set that changes, for example the peers of a leader. One thread at a time uses it. */
final class LabelledGauges<T> {
    private final MeterRegistry registry;
    private final String label;
    private final Function<T, String> names;
    private final Map<MultiGauge, ToDoubleFunction<T>> gauges = new LinkedHashMap<>();

    LabelledGauges(MeterRegistry registry, String label, Function<T, String> names) {
        this.registry = registry;
        this.label = label;
        this.names = names;
    }

    LabelledGauges<T> add(String name, String description, ToDoubleFunction<T> value) {
        gauges.put(
                MultiGauge.builder("holdfast." + name).description(description).register(registry), value);
        return this;
    }

    /** Replaces all series by those of these elements. */
    void set(List<T> elements) {
        gauges.forEach((gauge, value) -> {
            List<MultiGauge.Row<?>> rows = new ArrayList<>();
            elements.forEach(
                    each -> rows.add(MultiGauge.Row.of(Tags.of(label, names.apply(each)), value.applyAsDouble(each))));
            gauge.register(rows, true);
        });
    }
}
