// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.value.SharedValue;
import io.holdfast.client.value.Typecode;
import java.util.List;

/** Counts in one value, so that the end of the run depends on every increment. */
final class CounterWorkload implements Workload {

    private final OpenObjects<SharedValue<Long>> counters = counters();

    @Override
    public String description() {
        return "Increments and reads one counter during the whole run.";
    }

    /** Returns objects that are counters with the initial value 0. */
    static OpenObjects<SharedValue<Long>> counters() {
        return new OpenObjects<>((client, name) -> client.value(name, Typecode.INT64, 0L));
    }

    @Override
    public List<String> essentialCalls() {
        return List.of("add", "read");
    }

    @Override
    public void step(Worker worker) {
        counters.get(worker, "total").call("add", value -> value.addAndGet(1L));
        if (worker.oneIn(4)) {
            audit(worker);
        }
    }

    @Override
    public void audit(Worker worker) {
        counters.get(worker, "total").call("read", SharedValue::get);
    }
}
