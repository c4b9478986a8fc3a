// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.testbed.Testbed;
import java.io.IOException;
import java.util.List;

/** Pause before a node is ready again. */
final class PauseRecoveringFault implements Fault {

    @Override
    public String description() {
        return "Kills a node, and suspends it with SIGSTOP while it recovers.";
    }

    @Override
    public Evidence inject(Testbed bed) throws IOException {
        String node = bed.victim();
        Evidence evidence = KillRecoveringFault.restart(bed, node);
        bed.nodes().pause(List.of(node));
        bed.endure();
        return evidence;
    }
}
