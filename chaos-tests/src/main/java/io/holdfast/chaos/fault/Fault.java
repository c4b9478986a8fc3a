// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.part.Part;
import io.holdfast.chaos.testbed.Capability;
import io.holdfast.chaos.testbed.Testbed;
import java.io.IOException;
import java.time.Duration;

/**
 * Fault that a run injects into a healthy cluster. Each injection of a fault of this package has its own instance.
 *
 * <p>A {@link io.holdfast.chaos.cluster.ClusterFaultException} means that the cluster did not do in time what it must
 * do, and counts as a violation of liveness.
 */
public interface Fault extends Part {

    /** Returns the capability without which a run leaves this fault out. */
    default Capability needs() {
        return Capability.NODES;
    }

    /** Returns whether clients may lose the connection to a leader, which starts the grace period of their sessions. */
    default boolean disconnectsClients() {
        return false;
    }

    /** Returns the duration that the user has chosen, which does not count as a hang. */
    default Duration requestedDuration() {
        return Duration.ZERO;
    }

    /** Injects the fault, and blocks for as long as it lasts. Returns an observation of its effect. */
    Evidence inject(Testbed bed) throws IOException, InterruptedException;

    /** Ends the fault. By default, it heals all links, disks and clocks, and resumes or starts all nodes. */
    default void heal(Testbed bed) throws IOException {
        bed.restore();
    }
}
