// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.testbed.Testbed;
import java.util.List;

/** Crash of a majority. */
final class KillMajorityFault implements Fault {

    @Override
    public String description() {
        return "Kills a majority of the nodes with SIGKILL.";
    }

    @Override
    public Evidence inject(Testbed bed) {
        List<String> majority = bed.majority();
        bed.nodes().kill(majority);
        return Evidence.ofOutage(bed, majority, 500, 2_000);
    }
}
