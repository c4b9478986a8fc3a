// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.testbed.Capability;
import io.holdfast.chaos.testbed.Testbed;
import java.time.Duration;

/** Drift of the wall clock. The monotonic clock is not affected. */
final class ClockDriftFault implements Fault {

    @Override
    public String description() {
        return "Lets the wall clock of each node run 10 % too fast or too slow.";
    }

    @Override
    public Capability needs() {
        return Capability.LIBRARIES;
    }

    @Override
    public Evidence inject(Testbed bed) {
        for (String node : bed.nodes().all()) {
            bed.equipment().system().setClock(node, Duration.ZERO, bed.random().nextBoolean() ? 10 : -10);
        }
        bed.linger(2_000, 4_000);
        bed.endure();
        return Evidence.count(bed.equipment().system().clockCalls(), "wrong times read");
    }
}
