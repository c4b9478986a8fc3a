// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.testbed.Testbed;

/** Crash of the whole cluster. */
final class KillAllFault implements Fault {

    @Override
    public String description() {
        return "Kills all nodes with SIGKILL.";
    }

    @Override
    public Evidence inject(Testbed bed) {
        bed.nodes().kill(bed.nodes().all());
        return Evidence.ofOutage(bed, bed.nodes().all(), 500, 1_000);
    }
}
