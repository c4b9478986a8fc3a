// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.cluster.ClientProcess;
import io.holdfast.chaos.testbed.Capability;
import io.holdfast.chaos.testbed.Testbed;
import io.holdfast.chaos.workload.AbandonedQueue;
import io.holdfast.client.HoldfastClient;

/** Crash of a consumer whose session outlives it by the grace period. The item must return to its queue. */
final class KillConsumerFault implements Fault {

    @Override
    public String description() {
        return "Kills a client process while it waits in take, and then puts an item for it.";
    }

    @Override
    public Capability needs() {
        return Capability.CLIENTS;
    }

    @Override
    public Evidence inject(Testbed bed) {
        ClientProcess process = bed.clients().any(bed.random());
        bed.clients().send(process, "take");
        try (HoldfastClient client = bed.connect()) {
            AbandonedQueue queue = new AbandonedQueue(client, bed.prefix(), process.name(), bed.recorder());
            bed.clients().kill(process);
            boolean isTaken = queue.putAndDrain();
            return new Evidence(isTaken, (isTaken ? "an" : "no") + " item went to the killed " + process.name());
        }
    }
}
