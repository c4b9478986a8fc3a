// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.testbed.Testbed;
import java.util.List;

/** Pause of a majority, which is shorter than the TTL of sessions. */
final class PauseMajorityFault implements Fault {

    @Override
    public String description() {
        return "Suspends a majority of the nodes with SIGSTOP for 1 to 5 s.";
    }

    @Override
    public Evidence inject(Testbed bed) {
        List<String> majority = bed.majority();
        bed.nodes().pause(majority);
        return Evidence.ofOutage(bed, majority, 1_000, 5_000);
    }
}
