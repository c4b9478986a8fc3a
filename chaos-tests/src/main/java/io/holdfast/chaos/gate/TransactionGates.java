// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.gate;

import static io.holdfast.patches.SourcePatch.inStateMachine;

import java.util.List;

/** Bugs in transactions. */
final class TransactionGates implements Gates {

    @Override
    public List<RedGate> gates() {
        return List.of(
                gate("transaction-half-applied", "context.rollback(before);", ""),
                gate(
                        "condition-ignored",
                        "reply.setSucceeded(Conditions.isTrue(condition.getComparison(), observed));",
                        ""));
    }

    private static RedGate gate(String name, String correct, String wrong) {
        return new RedGate(name, "serializable", "bank", "", inStateMachine("core/Transactions.java", correct, wrong));
    }
}
