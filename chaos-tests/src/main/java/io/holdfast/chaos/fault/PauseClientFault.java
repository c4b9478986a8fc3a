// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.cluster.Await;
import io.holdfast.chaos.cluster.ClientProcess;
import io.holdfast.chaos.testbed.Capability;
import io.holdfast.chaos.testbed.Testbed;
import io.holdfast.chaos.workload.WorkloadProgram;
import java.time.Duration;

/** Long pause of a client, after which its workers use grants that have expired. */
final class PauseClientFault implements Fault {

    @Override
    public String description() {
        return "Suspends a client process for longer than its TTL, while it holds locks, permits and deliveries.";
    }

    @Override
    public Capability needs() {
        return Capability.CLIENTS;
    }

    @Override
    public Evidence inject(Testbed bed) {
        ClientProcess process = bed.clients().any(bed.random());
        Evidence holders = Evidence.ofHolders(bed, process);
        long before = process.count("lost");
        process.stop();
        Await.pause(WorkloadProgram.TTL.plusSeconds(2).toMillis());
        process.cont();
        bed.clients().send(process, "resume");
        Await.within(Duration.ofSeconds(5), () -> process.count("lost") - before >= WorkloadProgram.CLIENTS);
        return Evidence.count(process.count("lost") - before, "sessions of " + process.name() + " lost")
                .during(holders);
    }
}
