// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine;

import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.Right;
import io.holdfast.protocol.v1.Transaction;
import io.holdfast.protocol.v1.TransactionCondition;
import io.holdfast.protocol.v1.TransactionStep;
import io.holdfast.statemachine.access.Call;
import io.holdfast.statemachine.core.ApplyContext;
import io.holdfast.statemachine.core.CommandOutcome;
import io.holdfast.statemachine.core.Conditions;
import io.holdfast.statemachine.core.Transactions;
import io.holdfast.statemachine.core.Transactions.Step;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks the form of a transaction, and describes it with its conditions and steps. It reads no state. */
final class TransactionCalls {
    private final Kinds kinds;
    private final List<Call.Use> uses = new ArrayList<>();

    private TransactionCalls(Kinds kinds) {
        this.kinds = kinds;
    }

    /**
     * Describes a transaction. Its operation is its length, so that the gateway estimates transactions of different
     * lengths separately. It uses the objects of all conditions and of both branches.
     */
    static Call<ApplyContext, CommandOutcome> describe(Kinds kinds, Transaction transaction) {
        CommandOutcome refusal = refusal(transaction);
        if (refusal != null) {
            return Call.of(0, 0, Right.RIGHT_READ, Call.ResultSize.SMALL, context -> refusal);
        }
        TransactionCalls calls = new TransactionCalls(kinds);
        List<Transactions.Test> tests = new ArrayList<>(transaction.getConditionsCount());
        for (TransactionCondition condition : transaction.getConditionsList()) {
            tests.add(new Transactions.Test(
                    condition,
                    condition.hasHeld()
                            ? null
                            : calls.use(kinds.describe(condition.getComparison().getQuery())),
                    Kinds.reading(condition.getComparison().getQuery())));
        }
        List<Step> then = calls.steps(transaction.getThenList(), 1);
        List<Step> otherwise = calls.steps(transaction.getOtherwiseList(), 1 + then.size());
        return new Call<>(
                Math.min(0xff, tests.size() + then.size()),
                calls.uses,
                Call.ResultSize.VARIABLE,
                false,
                context -> context.transactions().run(tests, then, otherwise));
    }

    private List<Step> steps(List<TransactionStep> branch, int firstNumber) {
        List<Step> steps = new ArrayList<>(branch.size());
        for (TransactionStep step : branch) {
            int number = firstNumber + steps.size();
            steps.add(
                    step.hasQuery()
                            ? new Step(number, step, null, use(kinds.describe(step.getQuery())))
                            : new Step(number, step, use(kinds.describe(step.getCommand())), null));
        }
        return steps;
    }

    /** Adds the objects of a call. Whether a step only gives back depends on the steps before it, so it checks that. */
    private <C, R> Call<C, R> use(Call<C, R> call) {
        if (!call.mayGiveBack()) {
            uses.addAll(call.uses());
        }
        return call;
    }

    private static @Nullable CommandOutcome refusal(Transaction transaction) {
        int most = Math.max(
                transaction.getConditionsCount(),
                Math.max(transaction.getThenCount(), transaction.getOtherwiseCount()));
        if (most > Limits.TRANSACTION_STEPS) {
            return CommandOutcome.tooLarge(
                    "transaction-steps",
                    "The transaction has " + most + " conditions, or steps in a branch; the limit is "
                            + Limits.TRANSACTION_STEPS + " (transaction-steps). Use several transactions.");
        }
        for (int i = 0; i < transaction.getConditionsCount(); i++) {
            String problem = problem(transaction.getConditions(i));
            if (problem != null) {
                return CommandOutcome.malformed("condition " + (i + 1) + " is not valid: " + problem);
            }
        }
        int then = transaction.getThenCount();
        for (int i = 0; i < then + transaction.getOtherwiseCount(); i++) {
            if (!isValid(i < then ? transaction.getThen(i) : transaction.getOtherwise(i - then))) {
                return Transactions.ofStep(
                        i + 1, CommandOutcome.malformed("a transaction cannot contain it; send it alone"));
            }
        }
        return null;
    }

    private static boolean isValid(TransactionStep step) {
        Command command = step.getCommand();
        return step.hasQuery()
                ? isValid(step.getQuery())
                : Kinds.isStep(command) && command.getSequence() == 0 && command.getAcknowledgedCount() == 0;
    }

    private static boolean isValid(Query query) {
        return Kinds.reading(query) != null && query.getId() == 0 && query.getCursor() == 0;
    }

    private static @Nullable String problem(TransactionCondition condition) {
        if (condition.hasHeld()) {
            return null;
        }
        Query query = condition.getComparison().getQuery();
        return isValid(query)
                ? Conditions.problem(condition.getComparison(), Kinds.hasRevision(query))
                : "it needs a token, or a query of one value";
    }
}
