// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.testbed.Testbed;
import java.util.List;

/** Crash of a follower. */
final class KillFollowerFault implements Fault {

    @Override
    public String description() {
        return "Kills a follower with SIGKILL.";
    }

    @Override
    public Evidence inject(Testbed bed) {
        String follower = bed.follower();
        bed.nodes().kill(List.of(follower));
        return Evidence.ofSilence(bed, follower);
    }
}
