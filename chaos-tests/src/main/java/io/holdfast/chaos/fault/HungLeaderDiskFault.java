// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.testbed.Testbed;

/** Volume that hangs below a leader whose process and network work. */
final class HungLeaderDiskFault extends HungDiskFault {
    @Override
    public String description() {
        return "Blocks the disk of the leader until another node serves all sessions.";
    }

    @Override
    public Evidence inject(Testbed bed) {
        return bed.keepingSessions(
                () -> Evidence.ofFailover(bed, leader -> hang(bed, leader)).during(observe(bed)));
    }
}
