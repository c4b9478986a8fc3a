// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.testbed.Testbed;

/** Pause of the host, which is longer than the TTL of sessions. */
final class PauseAllFault implements Fault {

    @Override
    public String description() {
        return "Suspends all nodes with SIGSTOP for 15 s.";
    }

    @Override
    public Evidence inject(Testbed bed) {
        bed.nodes().pause(bed.nodes().all());
        return Evidence.ofOutage(bed, bed.nodes().all(), 15_000, 15_000);
    }
}
