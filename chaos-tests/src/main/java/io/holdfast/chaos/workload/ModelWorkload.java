// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.chaos.part.Parts;
import java.util.List;

/** Runs the scripts in turn. Together with the other workloads, they use each operation and option of the protocol. */
final class ModelWorkload implements Workload {

    private final List<Script> scripts = Parts.instances(Script.class);
    private int next = -1;

    @Override
    public String description() {
        return "Uses the operations and options of all kinds on objects of its own, and predicts each result.";
    }

    @Override
    public List<String> essentialCalls() {
        return List.of("expect");
    }

    @Override
    public void step(Worker worker) throws Exception {
        next = next < 0 ? worker.choose(scripts.size()) : (next + 1) % scripts.size();
        Trial.run(worker, scripts.get(next));
    }
}
