// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import java.util.List;
import java.util.Set;

/** Bugs of locks by key and of leases. */
final class BugsOfKeys {
    private BugsOfKeys() {}

    static List<SeededBug> all() {
        return List.of(
                SeededBug.of(
                        "a free key keeps its rows",
                        Set.of(Invariant.NOTHING_LEFT),
                        "lock/LockKeys.java",
                        "if (LockOwnership.isFree(lock)",
                        "if (false && LockOwnership.isFree(lock)"),
                SeededBug.of(
                        "a key is removed during its lock delay",
                        Set.of(
                                Invariant.NOTHING_LEFT,
                                Invariant.NO_FAULT,
                                Invariant.CONSISTENT_ROWS,
                                Invariant.SEMANTICS),
                        "lock/LockKeys.java",
                        "&& !LockOwnership.isClosed(lock)",
                        ""),
                SeededBug.of(
                        "the waiters of a deleted table are not refused",
                        Set.of(Invariant.NO_LOST_WAKE_UP),
                        "lock/LockKeys.java",
                        "context.serveLater(id);",
                        ""),
                SeededBug.of(
                        "the lease of a waiter is lost",
                        Set.of(Invariant.SEMANTICS, Invariant.TIMERS),
                        "lock/LockMachine.java",
                        ".setLease(command.getLeaseNanos())",
                        ""),
                SeededBug.of(
                        "a further hold shortens a lease",
                        Set.of(Invariant.SEMANTICS, Invariant.TIMERS),
                        "lock/LockLeases.java",
                        "context.timers().deadlineIn(nanos) > held.getLeaseUntil()",
                        "true"),
                SeededBug.of(
                        "a lease outlasts its release",
                        Set.of(Invariant.SEMANTICS, Invariant.TIMERS),
                        "lock/LockOwnership.java",
                        "LockLeases.remove(context, object, ended)",
                        "ended"),
                SeededBug.of(
                        "a cycle through a lease is refused as a deadlock",
                        Set.of(Invariant.DEADLOCKS),
                        "lock/DeadlockDetector.java",
                        "|| LockLeases.has(lock)",
                        ""));
    }
}
