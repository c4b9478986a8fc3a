// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.testbed.Capability;
import io.holdfast.chaos.testbed.Testbed;
import java.time.Duration;

/** Rapid steps of the wall clock. The monotonic clock is not affected. */
final class ClockStrobeFault implements Fault {

    @Override
    public String description() {
        return "Moves the wall clock of one node by up to a minute, many times a second.";
    }

    @Override
    public Capability needs() {
        return Capability.LIBRARIES;
    }

    @Override
    public Evidence inject(Testbed bed) {
        String node = bed.victim();
        for (int i = 0; i < 100; i++) {
            bed.equipment()
                    .system()
                    .setClock(node, Duration.ofSeconds(bed.random().nextInt(-60, 60)), 0);
            bed.linger(10, 50);
        }
        return Evidence.count(bed.equipment().system().clockCalls(), "wrong times read by " + node);
    }
}
