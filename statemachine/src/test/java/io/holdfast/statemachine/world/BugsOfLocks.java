// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import java.util.List;
import java.util.Set;

/** Bugs of locks, their conditions and the detection of deadlocks. */
final class BugsOfLocks {
    private BugsOfLocks() {}

    static List<SeededBug> all() {
        return List.of(
                SeededBug.of(
                        "a token is used again",
                        Invariant.TOKENS_GROW,
                        "lock/LockOwnership.java",
                        "context.nextRevision();",
                        ""),
                SeededBug.of(
                        "a lock is granted twice",
                        Invariant.ONE_OWNER,
                        "lock/LockMachine.java",
                        "if (LockOwnership.isFree(lock) && !LockOwnership.isClosed(lock) && lock.getWaiters().getLength() == 0) {",
                        "if (!LockOwnership.isClosed(lock) && lock.getWaiters().getLength() == 0) {"),
                SeededBug.of(
                        "a release does not grant the lock to a waiter",
                        Invariant.NO_LOST_WAKE_UP,
                        "lock/LockMachine.java",
                        ": LockOwnership.grantNext(context, object, LockOwnership.release(context, object, lock));",
                        ": LockOwnership.release(context, object, lock);"),
                SeededBug.of(
                        "a lock is not granted to a waiter after its lock delay",
                        Invariant.NO_LOST_WAKE_UP,
                        "lock/LockMachine.java",
                        "LockOwnership.grantNext(context, object, open)",
                        "open"),
                SeededBug.of(
                        "the lock delay is ignored when the holder expires",
                        Invariant.SEMANTICS,
                        "lock/LockMachine.java",
                        "if (expired && lock.getDelay() > 0) {",
                        "if (false) {"),
                SeededBug.of(
                        "a guard accepts a stale token",
                        Invariant.GUARDS,
                        "core/Guards.java",
                        "lock.getToken() != 0 && lock.getToken() == guard.getToken();",
                        "lock.getToken() != 0;"),
                SeededBug.of(
                        "the guards of a waiting command are not stored",
                        Invariant.GUARDS,
                        "core/WaiterQueues.java",
                        "row.addAllGuards(context.commandGuards());",
                        ""),
                SeededBug.of(
                        "a notification is lost with the session of its waiter",
                        Set.of(
                                Invariant.NO_LOST_WAKE_UP,
                                Invariant.DEADLOCKS,
                                Invariant.FIXED_ORDER,
                                Invariant.CONSISTENT_ROWS,
                                Invariant.SEMANTICS),
                        "lock/LockMachine.java",
                        "if (waiter.row().getCondition().getHow() == ConditionWoken.How.NOTIFIED) {",
                        "if (false) {"),
                SeededBug.of(
                        "holds are lost in a wait for a condition",
                        Invariant.SEMANTICS,
                        "lock/LockOwnership.java",
                        "row.hasCondition() ? row.getCondition().getHolds() : 1;",
                        "1;"),
                SeededBug.of(
                        "a deadlock of several owners is not detected",
                        Invariant.DEADLOCKS,
                        "lock/DeadlockDetector.java",
                        "if (seen.add(holder)) {",
                        "if (false) {"),
                SeededBug.of(
                        "owners of the same session are not distinguished in the search for deadlocks",
                        Invariant.DEADLOCKS,
                        "lock/DeadlockDetector.java",
                        "if (holder.equals(self)) {",
                        "if (holder.session() == self.session()) {"),
                SeededBug.of(
                        "waiters that return from a condition are ignored in the search for deadlocks",
                        Invariant.DEADLOCKS,
                        "lock/ConditionMachine.java",
                        ".setCertain(lock.getCertain())",
                        ""),
                SeededBug.of(
                        "a condition does not hold a reference to its lock",
                        Invariant.SEMANTICS,
                        "lock/ConditionMachine.java",
                        "context.references().retain(lock);",
                        "",
                        "context.references().release(lock(condition));",
                        ""),
                SeededBug.of(
                        "waits with a timeout count in the search for deadlocks",
                        Invariant.DEADLOCKS,
                        "lock/LockMachine.java",
                        "lock.getCertain() && !timeout.isGiven()",
                        "lock.getCertain()"));
    }
}
