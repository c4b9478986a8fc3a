// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.testbed.Capability;
import io.holdfast.chaos.testbed.Testbed;
import java.time.Duration;
import java.util.List;

/** Steps of the wall clock. The monotonic clock is not affected. */
final class ClockJumpFault implements Fault {

    @Override
    public String description() {
        return "Sets the wall clock of one node or of all an hour ahead, and then an hour behind.";
    }

    @Override
    public Capability needs() {
        return Capability.LIBRARIES;
    }

    @Override
    public Evidence inject(Testbed bed) {
        List<String> nodes = bed.random().nextBoolean() ? bed.nodes().all() : List.of(bed.victim());
        for (int hours : List.of(1, -1)) {
            nodes.forEach(node -> bed.equipment().system().setClock(node, Duration.ofHours(hours), 0));
            bed.endure();
        }
        return Evidence.count(bed.equipment().system().clockCalls(), "wrong times read by " + nodes);
    }
}
