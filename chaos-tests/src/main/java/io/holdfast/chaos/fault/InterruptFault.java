// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.fault;

import io.holdfast.chaos.testbed.Capability;
import io.holdfast.chaos.testbed.Testbed;

/** Interrupts that race with grants. */
final class InterruptFault implements Fault {

    @Override
    public String description() {
        return "Interrupts threads that wait for locks, permits and queues.";
    }

    @Override
    public Capability needs() {
        return Capability.CLIENTS;
    }

    @Override
    public Evidence inject(Testbed bed) {
        long interrupts = 0;
        for (int i = 0; i < 30; i++) {
            interrupts += bed.clients().sendAll("interrupt");
        }
        return Evidence.count(interrupts, "waits interrupted");
    }
}
