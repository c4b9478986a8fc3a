// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.testbed.Testbed;
import java.util.List;

/** Pause after which the old leader still believes that it leads. */
final class PauseLeaderFault implements Fault {

    @Override
    public String description() {
        return "Suspends the leader with SIGSTOP until another node serves.";
    }

    @Override
    public Evidence inject(Testbed bed) {
        return Evidence.ofFailover(bed, leader -> bed.nodes().pause(List.of(leader)));
    }
}
