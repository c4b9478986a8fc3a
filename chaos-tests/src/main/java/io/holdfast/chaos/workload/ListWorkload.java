// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.list.SharedList;
import java.util.List;

/** Uses a list as a log. */
final class ListWorkload implements Workload {

    private final OpenObjects<SharedList<Long>> lists =
            new OpenObjects<>((client, name) -> client.list(name, Long.class));

    @Override
    public String description() {
        return "Appends to a list, and copies it.";
    }

    @Override
    public List<String> essentialCalls() {
        return List.of("append", "read");
    }

    @Override
    public void step(Worker worker) {
        Recorded<SharedList<Long>> list = lists.get(worker, worker.epoch());
        long element = worker.program().unique();
        list.run("append", object -> object.add(element), element);
        if (worker.oneIn(20)) {
            list.call("read", SharedList::copy);
        }
    }
}
