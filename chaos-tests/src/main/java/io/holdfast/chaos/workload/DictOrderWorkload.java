// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.client.dict.SharedDict;
import java.util.List;

/** Uses the insertion order of a dict as a log. */
final class DictOrderWorkload implements Workload {

    private final OpenObjects<SharedDict<Long, Boolean>> dicts =
            new OpenObjects<>((client, name) -> client.dict(name, Long.class, Boolean.class));

    @Override
    public String description() {
        return "Adds keys to a dict, and copies and iterates it.";
    }

    @Override
    public List<String> essentialCalls() {
        return List.of("append", "read");
    }

    @Override
    public void step(Worker worker) {
        Recorded<SharedDict<Long, Boolean>> dict = dicts.get(worker, worker.epoch());
        long key = worker.program().unique();
        dict.run("append", object -> object.put(key, true), key);
        if (worker.oneIn(20)) {
            dict.call("read", object -> object.copy().keySet());
            dict.call("read", object -> object.keySet().stream().toList()); // a copy cannot show a repeated key
        }
    }
}
