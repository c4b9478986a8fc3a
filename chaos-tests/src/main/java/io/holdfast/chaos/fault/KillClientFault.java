// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.cluster.ClientProcess;
import io.holdfast.chaos.testbed.Capability;
import io.holdfast.chaos.testbed.Testbed;

/** Crash of a client. The run starts another process afterwards. */
final class KillClientFault implements Fault {

    @Override
    public String description() {
        return "Kills a client process while it holds locks, permits and deliveries, and waits for more.";
    }

    @Override
    public Capability needs() {
        return Capability.CLIENTS;
    }

    @Override
    public Evidence inject(Testbed bed) {
        ClientProcess process = bed.clients().any(bed.random());
        Evidence holders = Evidence.ofHolders(bed, process);
        bed.clients().kill(process);
        return new Evidence(!process.isAlive(), process.name() + " was killed").during(holders);
    }
}
