// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.testbed.Testbed;

/** Volume that hangs below a follower which still receives the messages of the leader. */
final class HungFollowerDiskFault extends HungDiskFault {
    @Override
    public String description() {
        return "Blocks the disk of a follower until that node is not ready.";
    }

    @Override
    public Evidence inject(Testbed bed) {
        String follower = bed.follower();
        return bed.keepingSessions(() -> {
            hang(bed, follower);
            return observe(bed);
        });
    }
}
