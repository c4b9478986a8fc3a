// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.testbed.Capability;
import io.holdfast.chaos.testbed.Testbed;

/** Power loss that the other nodes survive. */
final class PowerLossMinorityFault implements Fault {

    @Override
    public String description() {
        return "Cuts the power of a minority. Each disk keeps any subset of its unsynced pages.";
    }

    @Override
    public Capability needs() {
        return Capability.LIBRARIES;
    }

    @Override
    public Evidence inject(Testbed bed) {
        Evidence evidence = PowerLossAllFault.strike(bed, bed.minority());
        bed.clients().awaitService();
        return evidence;
    }
}
