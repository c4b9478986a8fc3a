// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.history.RunKeys;
import io.holdfast.chaos.testbed.Testbed;
import java.util.List;

/** Planned restart of all nodes under load. */
final class RollingRestartFault implements Fault {

    @Override
    public String description() {
        return "Stops each node with SIGTERM and starts it again, one after the other.";
    }

    @Override
    public Evidence inject(Testbed bed) {
        List<String> nodes = bed.leaderFirst();
        long before = bed.nodes().term();
        for (String node : nodes) {
            int code = bed.nodes().terminate(node);
            if (code != 0) {
                bed.recorder().note(RunKeys.ERROR, "node", node + " exited with code " + code + " after SIGTERM");
            }
            bed.nodes().start(node);
            bed.cluster().awaitAllReady();
        }
        return Evidence.count(bed.nodes().term() - before, "new terms while " + nodes + " restarted");
    }
}
