// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.gate;

import static io.holdfast.patches.SourcePatch.inStateMachine;

import java.util.List;

/** Bugs in elections. */
final class ElectionGates implements Gates {

    private static final String ELECTION = "lock/ElectionMachine.java";
    private static final String CAMPAIGN = "case CAMPAIGN -> campaign(context, object, row, command.getCampaign());";

    private static final List<RedGate> ALL = List.of(
            new RedGate(
                    "last-candidate-wins",
                    "election-order",
                    "election",
                    "",
                    inStateMachine(
                            "lock/LockOwnership.java",
                            "Waiter first = context.waiters().first(object, now.getWaiters());",
                            """
                    long last = now.getWaiters().getTail();
                    Waiter first = last == 0 ? null : context.waiters().waiter(object, last);
                    """)),
            new RedGate(
                    "leader-replaced-silently",
                    "one-leader",
                    "election",
                    "",
                    inStateMachine(ELECTION, CAMPAIGN, """
                    case CAMPAIGN -> campaign(context, object, LockOwnership.release(context, object, row),
                            command.getCampaign());
                    """),
                    inStateMachine(
                            ELECTION,
                            "case AWAIT_END -> awaitEnd(",
                            "case AWAIT_END -> true ? CommandOutcome.parked() : awaitEnd(")),
            new RedGate(
                    "term-reuses-token",
                    "term-callbacks",
                    "election",
                    "",
                    inStateMachine(
                            "lock/LockOwnership.java",
                            "lock.toBuilder().setToken(context.revision())",
                            "lock.toBuilder().setToken(object.value())")),
            new RedGate(
                    "term-outlives-resignation",
                    "fencing",
                    "election",
                    "",
                    inStateMachine(
                            "core/Guards.java",
                            "for (Guard guard : guards) {",
                            "for (Guard guard : List.<Guard>of()) {")));

    @Override
    public List<RedGate> gates() {
        return ALL;
    }
}
