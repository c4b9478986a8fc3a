// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.set.SharedSet;
import java.util.List;

/** Uses the insertion order of a set as a log. */
final class SetWorkload implements Workload {
    private final OpenObjects<SharedSet<Long>> sets = new OpenObjects<>((client, name) -> client.set(name, Long.class));

    @Override
    public String description() {
        return "Adds elements to a set, some of them twice, and copies and iterates it.";
    }

    @Override
    public List<String> essentialCalls() {
        return List.of("append", "read");
    }

    @Override
    public void step(Worker worker) {
        Recorded<SharedSet<Long>> set = sets.get(worker, worker.epoch());
        long element = worker.program().unique();
        set.succeeds("append", object -> object.add(element), element);
        if (worker.oneIn(10)) {
            set.run("add-again", object -> object.add(element), element); // it must neither repeat nor move it
            set.call("read", SharedSet::copy);
            set.call("read", object -> object.stream().toList()); // a copy cannot show a repeated element
        }
    }
}
