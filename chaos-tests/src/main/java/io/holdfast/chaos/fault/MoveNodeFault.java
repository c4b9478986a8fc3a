// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.cluster.Await;
import io.holdfast.chaos.testbed.Capability;
import io.holdfast.chaos.testbed.Testbed;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Machine that vanishes, and whose node returns with its name and its data on another one, as a pod does. */
final class MoveNodeFault implements Fault {
    /** Time in which administration must reach the node. The product promises 3 s; the rest is for a busy machine. */
    private static final Duration PATIENCE = Duration.ofSeconds(12);

    @Override
    public String description() {
        return "Restarts a node at another address under its host name, and makes it the leader.";
    }

    @Override
    public Capability needs() {
        return Capability.NAMES;
    }

    @Override
    public Evidence inject(Testbed bed) throws IOException {
        String node = bed.victim();
        String address = bed.network().move(node);
        return bed.keepingSessions(() -> {
            bed.nodes().kill(List.of(node));
            bed.nodes().start(node);
            bed.cluster().awaitAllReady();
            long ready = System.nanoTime();
            // A transfer uses the leader's connection to the client port, which the log does not need.
            Await.until(
                    PATIENCE,
                    () -> TransferLeadershipFault.transfer(bed, node),
                    "the leader does not transfer its leadership to " + node + " at " + address);
            return new Evidence(
                    true, node + " was ready at " + address + ", and led " + Evidence.since(ready) + " later");
        });
    }
}
