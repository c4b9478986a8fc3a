// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.gate;

import static io.holdfast.patches.SourcePatch.inClient;
import static io.holdfast.patches.SourcePatch.inServer;
import static io.holdfast.patches.SourcePatch.inStateMachine;

import java.util.List;

/** Bugs in locks, semaphores, conditions, events, latches and barriers. */
final class SynchronizerGates implements Gates {

    private static final String LOCK = "lock/LockMachine.java";
    private static final String ACQUIRE = "case ACQUIRE -> acquire(context, object, lock,";
    private static final String SEMAPHORE = "semaphore/SemaphoreMachine.java";

    private static final List<RedGate> ALL = List.of(
            new RedGate(
                    "lock-granted-twice",
                    "mutual-exclusion",
                    "lock",
                    "",
                    inStateMachine(
                            LOCK,
                            "return park(",
                            "return timeout.isZero() ? LockOwnership.acquired(context, object, lock, context.revision()) : park(")),
            new RedGate(
                    "lock-stolen",
                    "mutual-exclusion",
                    "rlock",
                    "",
                    inStateMachine(LOCK, ACQUIRE, """
                    case ACQUIRE -> acquire(context, object, context.now() - lock.getSince() < 100_000_000
                            ? lock : freed(context, object, lock),
                    """),
                    inStateMachine(LOCK, "<LockRow, LockCommand> {", """
                    <LockRow, LockCommand> {
                        LockRow freed(ApplyContext context, ObjectId object, LockRow lock) {
                            forceRelease(context, object, lock);
                            return LockOwnership.require(context.rows(), object);
                        }
                    """)),
            new RedGate(
                    "lock-freed-before-expiry",
                    "lease",
                    "lock",
                    "pause-client",
                    inServer("gateway/lease/SessionLease.java", "ttlNanos + DRIFT_NANOS", "ttlNanos / 2")),
            new RedGate(
                    "lease-overrated-after-rest",
                    "mutual-exclusion",
                    "idle-lock",
                    "",
                    inClient("internal/session/Sender.java", "session.use();", "")),
            new RedGate(
                    "lock-kept-after-expiry",
                    "liveness",
                    "lock",
                    "kill-client",
                    inStateMachine(
                            LOCK, "if (expired && lock.getDelay() > 0) {", "if (expired) return true; if (false) {")),
            new RedGate(
                    "lock-granted-after-false",
                    "failed-try",
                    "lock",
                    "",
                    inStateMachine(
                            LOCK, "return LockOwnership.acquired(context, object, granted, context.revision());", """
                    if (command.hasTimeoutNanos()) return CommandOutcome.timedOut();
                    return LockOwnership.acquired(context, object, granted, context.revision());
                    """)),
            new RedGate(
                    "lock-serves-last-waiter",
                    "lock-order",
                    "lock",
                    "",
                    inStateMachine(
                            "lock/LockOwnership.java",
                            ": grantNext(context, object, now, first);",
                            ": grantNext(context, object, now, context.waiters().waiter(object, "
                                    + "now.getWaiters().getTail()));")),
            new RedGate(
                    "guard-ignored",
                    "fencing",
                    "lock",
                    "",
                    inStateMachine("core/Guards.java", " && lock.getToken() == guard.getToken()", "")),
            new RedGate(
                    "permits-overdrawn",
                    "permit-limit",
                    "semaphore",
                    "",
                    inStateMachine(
                            SEMAPHORE, "first.row().getPermits() <= now.getAvailable()", "now.getAvailable() > 0")),
            new RedGate(
                    "permit-leaked",
                    "permit-conservation",
                    "semaphore",
                    "kill-client",
                    inStateMachine(SEMAPHORE, "returnPermits(context, object, after, held.getPermits());", """
                    boolean isLastHolder = after.getAvailable() + held.getPermits() == after.getInitial();
                    returnPermits(context, object, after, held.getPermits() - (isLastHolder ? 1 : 0));
                    """)),
            new RedGate(
                    "waiters-stranded",
                    "model",
                    "model",
                    "",
                    inStateMachine(
                            SEMAPHORE,
                            "write(context, object, serve(context, object, after));",
                            "write(context, object, end == Waiter.End.TIMED_OUT ? after : serve(context, object, after));")),
            new RedGate(
                    "notify-lost",
                    "condition",
                    "condition",
                    "",
                    inStateMachine(
                            "lock/ConditionMachine.java",
                            "if (count > 0 && count == waiting) {",
                            "if (context.revision() % 5 == 0) count = 0; if (count > 0 && count == waiting) {")),
            new RedGate(
                    "wake-up-dropped",
                    "liveness",
                    "event",
                    "",
                    inStateMachine(
                            "event/EventMachine.java",
                            "write(context, object, completeWoken(context, object, set));",
                            "write(context, object, set);")),
            new RedGate(
                    "event-not-cleared",
                    "event",
                    "event",
                    "",
                    inStateMachine(
                            "event/EventMachine.java",
                            "setSet(false)",
                            "setSet(event.getSet() && context.revision() % 5 == 0)")),
            new RedGate(
                    "latch-opens-early",
                    "latch",
                    "latch",
                    "",
                    inStateMachine(
                            "latch/LatchMachine.java", "if (latch.getCount() == 0) {", "if (latch.getCount() <= 2) {")),
            new RedGate(
                    "barrier-index-twice",
                    "barrier",
                    "barrier",
                    "",
                    inStateMachine(
                            "barrier/RoundLifecycle.java", "setArrival(arrival)", "setArrival(Math.max(1, arrival))")));

    @Override
    public List<RedGate> gates() {
        return ALL;
    }
}
