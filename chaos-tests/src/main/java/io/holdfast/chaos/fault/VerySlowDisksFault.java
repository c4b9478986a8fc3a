// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.cluster.SystemFaults;
import io.holdfast.chaos.testbed.Capability;
import io.holdfast.chaos.testbed.Testbed;
import java.util.List;

/** Disks on which a vote takes longer than the election timeout. A cluster that can commit must also elect. */
final class VerySlowDisksFault implements Fault {
    @Override
    public String description() {
        return "Makes each sync of all nodes take 400 to 700 ms, and kills or suspends the leader meanwhile.";
    }

    @Override
    public Capability needs() {
        return Capability.LIBRARIES;
    }

    @Override
    public Evidence inject(Testbed bed) {
        SystemFaults system = bed.equipment().system();
        int millis = bed.random().nextInt(400, 701);
        boolean kills = bed.random().nextBoolean();
        bed.keepingSessions(() -> {
            bed.nodes().all().forEach(node -> system.delaySyncs(node, millis));
            bed.linger(1_000, 3_000);
            return millis;
        });
        // A failover takes about eight syncs, and a second election may then outlast the TTL.
        Evidence failover = Evidence.ofFailover(bed, leader -> {
            if (kills) {
                bed.nodes().kill(List.of(leader));
            } else {
                bed.nodes().pause(List.of(leader));
            }
        });
        long syncs = bed.nodes().all().stream().mapToLong(system::diskCalls).sum();
        return failover.during(
                Evidence.count(syncs, "syncs took " + millis + " ms, and it was " + (kills ? "killed" : "suspended")));
    }
}
