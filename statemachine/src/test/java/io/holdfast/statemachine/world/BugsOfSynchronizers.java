// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import java.util.List;
import java.util.Set;

/** Bugs of semaphores, barriers, events and latches. */
final class BugsOfSynchronizers {
    private BugsOfSynchronizers() {}

    static List<SeededBug> all() {
        return List.of(
                SeededBug.of(
                        "the end of a session returns its permits twice",
                        Set.of(Invariant.PERMITS_CONSERVED, Invariant.SEMANTICS, Invariant.FIXED_ORDER),
                        "semaphore/SemaphoreMachine.java",
                        "returnPermits(context, object, after, held.getPermits());",
                        "returnPermits(context, object, after, 2 * held.getPermits());"),
                SeededBug.of(
                        "a request for few permits overtakes one for many",
                        Set.of(Invariant.FIFO, Invariant.SEMANTICS),
                        "semaphore/SemaphoreMachine.java",
                        "semaphore.getWaiters().getLength() == 0 && permits <= semaphore.getAvailable()",
                        "permits <= semaphore.getAvailable()"),
                SeededBug.of(
                        "the end of the first wait does not serve the waiters behind it",
                        Set.of(Invariant.NO_LOST_WAKE_UP, Invariant.SEMANTICS, Invariant.FIXED_ORDER),
                        "semaphore/SemaphoreMachine.java",
                        """
                        // The permits may suffice for the waiters behind it.
                        write(context, object, serve(context, object, after));
                        """,
                        "write(context, object, after);"),
                SeededBug.of(
                        "a barrier counts parties of ended sessions",
                        Set.of(Invariant.ONLY_THE_LIVING, Invariant.CONSISTENT_ROWS),
                        "barrier/BarrierMachine.java",
                        "passing ? RoundLifecycle.breakAll(context, object, left, reason)",
                        """
                        end == Waiter.End.SESSION_ENDED
                            ? left
                            : passing ? RoundLifecycle.breakAll(context, object, left, reason)
                        """),
                SeededBug.of(
                        "a party of the next round breaks the round whose action is running",
                        Set.of(Invariant.SEMANTICS, Invariant.EXACTLY_ONCE, Invariant.ONLY_THE_LIVING),
                        "barrier/BarrierMachine.java",
                        "RoundLifecycle.breakFilling(context, object, left, reason)",
                        "RoundLifecycle.breakAll(context, object, left, reason)"),
                SeededBug.of(
                        "a timeout while the action runs breaks the barrier",
                        Set.of(
                                Invariant.SEMANTICS,
                                Invariant.EXACTLY_ONCE,
                                Invariant.NO_LOST_WAKE_UP,
                                Invariant.TIMERS),
                        "barrier/BarrierMachine.java",
                        "end == Waiter.End.TIMED_OUT && passing",
                        "false"),
                SeededBug.of(
                        "the first party with an action runs it, not the last",
                        Invariant.SEMANTICS,
                        "barrier/RoundLifecycle.java",
                        "if (party.getHasAction()) { round.setRunner(context.revision());",
                        "if (party.getHasAction() && round.getRunner() == 0) { round.setRunner(context.revision());"),
                SeededBug.of(
                        "a set command wakes only the first waiter",
                        Invariant.NO_LOST_WAKE_UP,
                        "core/BroadcastMachine.java",
                        "next = context.waiters().first(object, rest); if",
                        "next = null; if"),
                SeededBug.of(
                        "a latch that reaches zero wakes nobody",
                        Invariant.NO_LOST_WAKE_UP,
                        "latch/LatchMachine.java",
                        ".setWokenTo(context.revision())",
                        ""),
                SeededBug.of(
                        "the count of a latch is set before it is zero",
                        Invariant.SEMANTICS,
                        "latch/LatchMachine.java",
                        "if (latch.getCount() != 0) {",
                        "if (latch.getCount() > 1) {"),
                SeededBug.of(
                        "a new count of a latch takes back the wake-up of its waiters",
                        Set.of(Invariant.NO_LOST_WAKE_UP, Invariant.SEMANTICS, Invariant.TIMERS),
                        "latch/LatchMachine.java",
                        "latch.toBuilder().setCount(count)",
                        "latch.toBuilder().setCount(count).clearWokenTo()"));
    }
}
