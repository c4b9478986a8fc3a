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
                    // The rows stay intact. Otherwise waiters hang, and the run ends before two holds overlap.
                    inStateMachine("lock/LockTableMachine.java", "ObjectId lock = new ObjectId(id);", """
                    ObjectId lock = new ObjectId(id);
                    if (command.getAcquire().hasTimeoutNanos()) {
                        LockRow held = LockOwnership.require(context.rows(), lock);
                        return LockOwnership.acquired(context, lock, held, context.revision());
                    }
                    """)),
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
