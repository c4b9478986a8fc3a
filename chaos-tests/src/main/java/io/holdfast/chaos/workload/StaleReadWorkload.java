// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.object.StaleAnswer;
import io.holdfast.client.value.SharedValue;
import java.util.List;

/** Reads a counter from all nodes, whatever their state. The client asks the nodes in turn. */
final class StaleReadWorkload implements Workload {
    private static final int READS = 2;

    private final OpenObjects<SharedValue<Long>> counters = CounterWorkload.counters();

    @Override
    public String description() {
        return "Increments a counter, and makes stale reads of it on all nodes.";
    }

    @Override
    public List<String> essentialCalls() {
        return List.of("add", "stale");
    }

    @Override
    public void step(Worker worker) {
        Recorded<SharedValue<Long>> counter = counters.get(worker, "total");
        counter.call("add", value -> value.addAndGet(1L));
        for (int i = 0; i < READS; i++) {
            long began = System.nanoTime();
            StaleAnswer<Long> answer = counter.object().getStale();
            // A note, because each acknowledged call in a history must prove that a majority serves.
            worker.recorder()
                    .noteAt(
                            began,
                            counter.key(),
                            "stale",
                            "",
                            answer.value(),
                            answer.age().toMillis() + 1);
        }
    }
}
