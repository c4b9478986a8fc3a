// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.testbed.Testbed;
import java.util.List;

/** Crash of the leader. */
final class KillLeaderFault implements Fault {

    @Override
    public String description() {
        return "Kills the leader with SIGKILL.";
    }

    @Override
    public Evidence inject(Testbed bed) {
        return Evidence.ofFailover(bed, leader -> bed.nodes().kill(List.of(leader)));
    }
}
