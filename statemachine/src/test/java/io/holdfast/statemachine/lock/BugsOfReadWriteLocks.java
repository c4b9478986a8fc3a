// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.lock;

import io.holdfast.statemachine.world.Invariant;
import io.holdfast.statemachine.world.SeededBug;
import java.util.List;
import java.util.Set;

/** Bugs of read/write locks. */
final class BugsOfReadWriteLocks {
    private static final String MACHINE = "lock/ReadWriteLockMachine.java";
    private static final Set<Invariant> GRANTS = Set.of(
            Invariant.SEMANTICS,
            Invariant.ONE_OWNER,
            Invariant.FIFO,
            Invariant.EXACTLY_ONCE,
            Invariant.NO_LOST_WAKE_UP);

    private BugsOfReadWriteLocks() {}

    static List<SeededBug> all() {
        return List.of(
                SeededBug.of(
                        "a read/write lock admits a writer beside readers",
                        GRANTS,
                        "lock/LockMachine.java",
                        "if (ReadGrants.excludeWriters(lock)) {",
                        "if (false) {"),
                SeededBug.of(
                        "a read/write lock lets readers overtake",
                        GRANTS,
                        MACHINE,
                        "lock.getWaiters().getLength() == 0;",
                        "true;"),
                SeededBug.of(
                        "a read/write lock keeps readers waiting after a writer has left",
                        GRANTS,
                        "lock/LockMachine.java",
                        "ReadGrants.areAllowed(lock) ?",
                        "false ?"),
                SeededBug.of(
                        "a read/write lock ignores the lock delay of readers",
                        Set.of(Invariant.SEMANTICS, Invariant.TIMERS),
                        "lock/ReadGrants.java",
                        "if (!expired || lock.getDelay() == 0) {",
                        "if (true) {"));
    }
}
