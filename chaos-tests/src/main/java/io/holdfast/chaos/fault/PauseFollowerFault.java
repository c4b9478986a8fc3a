// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.testbed.Testbed;
import java.util.List;

/** Pause of a follower. */
final class PauseFollowerFault implements Fault {

    @Override
    public String description() {
        return "Suspends a follower with SIGSTOP.";
    }

    @Override
    public Evidence inject(Testbed bed) {
        String follower = bed.follower();
        bed.nodes().pause(List.of(follower));
        return Evidence.ofSilence(bed, follower);
    }
}
