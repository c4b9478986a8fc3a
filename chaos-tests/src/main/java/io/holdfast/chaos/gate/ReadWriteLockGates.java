// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.gate;

import static io.holdfast.patches.SourcePatch.inStateMachine;

import java.util.List;

/** Bugs in read/write locks. */
final class ReadWriteLockGates implements Gates {

    @Override
    public List<RedGate> gates() {
        return List.of(
                new RedGate(
                        "writer-beside-readers",
                        "read-write-exclusion",
                        "read-write-lock",
                        "",
                        inStateMachine(
                                "lock/ReadGrants.java",
                                "return lock.getReaders() > 0 || lock.getWritersClosedUntil() != 0;",
                                "return false;")),
                new RedGate(
                        "reader-overtakes-writer",
                        "read-write-order",
                        "read-write-lock",
                        "",
                        inStateMachine(
                                "lock/ReadWriteLockMachine.java", "lock.getWaiters().getLength() == 0;", "true;")));
    }
}
