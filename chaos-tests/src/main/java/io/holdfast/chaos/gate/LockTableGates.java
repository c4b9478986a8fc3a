// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.gate;

import static io.holdfast.patches.SourcePatch.inStateMachine;

import java.util.List;

/** Bugs of locks by key and of leases. */
final class LockTableGates implements Gates {

    private static final List<RedGate> ALL = List.of(
            new RedGate(
                    "key-granted-twice",
                    "mutual-exclusion",
                    "lock-table",
                    "",
                    inStateMachine(
                            "lock/LockTableMachine.java",
                            "if (id != 0) { ObjectId lock",
                            "if (id != 0 && !command.getAcquire().hasTimeoutNanos()) { ObjectId lock")),
            new RedGate(
                    "lease-ends-early",
                    "lease-end",
                    "leased-lock",
                    "",
                    inStateMachine(
                            "lock/LockLeases.java",
                            "context.timers().deadlineIn(nanos); context",
                            "context.timers().deadlineIn(nanos / 2); context"),
                    inStateMachine(
                            "lock/LockLeases.java",
                            "Math.max(0, held.getLeaseUntil() - context.now())",
                            "2 * Math.max(0, held.getLeaseUntil() - context.now())")));

    @Override
    public List<RedGate> gates() {
        return ALL;
    }
}
