// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.StepResult;
import io.holdfast.protocol.v1.TransactionCondition;
import io.holdfast.protocol.v1.TransactionReply;
import io.holdfast.protocol.v1.TransactionStep;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.access.Call;
import io.holdfast.statemachine.core.CommandOutcome.Done;
import io.holdfast.statemachine.core.CommandOutcome.Refused;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Runs transactions: tests the conditions, runs the steps of one branch with the machines of their kinds, and then
 * serves the waiters. A refused step undoes all steps. The caller has checked the rights and the guards, and charges
 * the usage of the whole transaction.
 */
public final class Transactions {
    private final ApplyContext context;

    /** Objects whose waiters the running steps have left unserved. */
    private final SortedSet<Long> unserved = new TreeSet<>();

    private boolean isRunning;

    /**
     * Condition of a transaction.
     *
     * @param query null if the condition tests a token
     * @param reading null if the query is
     */
    public record Test(
            TransactionCondition condition,
            @Nullable Call<ReadContext, Answer.Builder> query,
            Conditions.@Nullable Reading reading) {}

    /**
     * Step of a transaction, with either a command or a query.
     *
     * @param number as in {@link Refusal#getStep}
     */
    public record Step(
            int number,
            TransactionStep message,
            @Nullable Call<ApplyContext, CommandOutcome> command,
            @Nullable Call<ReadContext, Answer.Builder> query) {}

    Transactions(ApplyContext context) {
        this.context = context;
    }

    boolean mayServe(ObjectId object) {
        if (isRunning) {
            unserved.add(object.value());
        }
        return !isRunning;
    }

    /** Applies the current command, which is a transaction with these parts. */
    public CommandOutcome run(List<Test> tests, List<Step> then, List<Step> otherwise) {
        EntryContext.Savepoint before = context.savepoint();
        long limitOfItem = context.workLimit();
        // With the limit of the item, a step to a list would wait or not depending on its position in the entry.
        context.limitWork(context.rows().work() + Limits.TRANSACTION_WORK);
        TransactionReply.Builder reply = TransactionReply.newBuilder().setSucceeded(true);
        CommandOutcome refusal;
        unserved.clear();
        isRunning = true;
        try {
            refusal = test(tests, reply);
            refusal = refusal != null ? refusal : runAll(reply.getSucceeded() ? then : otherwise, reply);
        } finally {
            isRunning = false;
            context.limitWork(limitOfItem);
        }
        if (refusal != null) {
            context.rollback(before);
            return refusal;
        }
        Reply.Builder done = Reply.newBuilder().setRevision(context.revision()).setTransaction(reply);
        serve();
        return new Done(done);
    }

    /** Tests the conditions up to the first false one, and notes the result. Returns a refusal; null if none. */
    private @Nullable CommandOutcome test(List<Test> tests, TransactionReply.Builder reply) {
        for (int i = 0; i < tests.size() && reply.getSucceeded(); i++) {
            Call<ReadContext, Answer.Builder> query = tests.get(i).query();
            TransactionCondition condition = tests.get(i).condition();
            if (query == null) {
                reply.setSucceeded(context.guards().refusal(List.of(condition.getHeld())) == null);
                continue;
            }
            Answer.Builder answer = query.machine().apply(context.readContext());
            if (answer.hasRefused()) {
                return prefixed("Condition " + (i + 1), answer.getRefused().toBuilder());
            }
            Value observed = Objects.requireNonNull(tests.get(i).reading())
                    .of(answer, condition.getComparison().getOfRevision());
            if (Conditions.isWrongType(condition.getComparison(), observed)) {
                return CommandOutcome.refused(
                        RefusalCode.WRONG_TYPE,
                        "Condition " + (i + 1) + " of the transaction needs a number, but the stored value is none.");
            }
            if (!context.mayContinue()) {
                return tooMuchWork();
            }
            reply.setSucceeded(Conditions.isTrue(condition.getComparison(), observed));
        }
        return null;
    }

    /** Runs the steps, and adds their results. Returns a refusal; null if all have taken effect. */
    private @Nullable CommandOutcome runAll(List<Step> steps, TransactionReply.Builder reply) {
        long bytes = 0;
        boolean retains = context.handles().retainsResults();
        for (Step step : steps) {
            context.handles().setRetainsResults(retains && !step.message().getDiscardResult());
            StepResult.Builder result = StepResult.newBuilder();
            CommandOutcome refusal = step.query() != null ? read(step, result) : write(step, result);
            if (refusal != null) {
                return ofStep(step.number(), refusal);
            }
            StepResult kept = step.message().getDiscardResult() ? StepResult.getDefaultInstance() : result.build();
            reply.addResults(kept);
            bytes += kept.getSerializedSize();
            if (bytes > Limits.TRANSACTION_RESULT_BYTES) {
                return ofStep(step.number(), resultsTooLarge(bytes));
            }
            if (!context.mayContinue()) {
                return ofStep(step.number(), tooMuchWork());
            }
        }
        return null;
    }

    private @Nullable CommandOutcome read(Step step, StepResult.Builder result) {
        Answer.Builder answer = Objects.requireNonNull(step.query()).machine().apply(context.readContext());
        result.setAnswer(answer.setRevision(context.revision()));
        if (context.handles().retainsResults()) {
            context.handles().retainAll(context.session(), result.getAnswer());
        }
        return answer.hasRefused() ? new Refused(answer.getRefused()) : null;
    }

    private @Nullable CommandOutcome write(Step step, StepResult.Builder result) {
        Command command = step.message().getCommand();
        Call<ApplyContext, CommandOutcome> call = Objects.requireNonNull(step.command());
        long revision = context.nextRevision(); // machines use it as a token, and as the number of new contents
        CommandOutcome outcome = context.access().beginStep(command, call);
        outcome = outcome != null ? outcome : context.guards().refusal(command.getGuardsList());
        outcome = outcome != null ? outcome : call.machine().apply(context);
        if (outcome instanceof Refused) {
            return outcome;
        }
        if (outcome instanceof CommandOutcome.Parked && isTooLargeForAStep(command)) {
            return CommandOutcome.refused(
                    RefusalCode.WOULD_WAIT,
                    "It reads or moves more elements of the list than a transaction can. Send it alone.");
        }
        if (!(outcome instanceof Done done) || done.reply().hasTimedOut() || isDelayed(done.reply())) {
            return CommandOutcome.refused(
                    RefusalCode.WOULD_WAIT, "It cannot take effect at once. Try again later, or send it alone.");
        }
        if (done.reply().hasReturnable()) {
            return CommandOutcome.refused(
                    RefusalCode.INVALID_ARGUMENT,
                    "It acquires a lock or permits without an owner, which a transaction cannot do. Send it alone.");
        }
        result.setReply(done.reply().setRevision(revision));
        return null;
    }

    /** Returns whether a parked command waits for no other one, so that it would be parked in each attempt. */
    private boolean isTooLargeForAStep(Command parked) {
        return context.version() >= ClusterVersions.LARGE_STEP_REFUSALS
                && context.kinds().rules().waitsAlone(context.rows(), parked);
    }

    /** Returns whether a grant is not usable now, which is when the other steps take effect. */
    private boolean isDelayed(Reply.Builder reply) {
        return context.kinds().rules().isDelayed(reply);
    }

    /** Serves each object even if no work is left, because a machine may decide waits before it completes them. */
    private void serve() {
        if (unserved.isEmpty()) {
            return;
        }
        context.access().end(); // the waiters do not act for the caller
        unserved.forEach(object -> context.deferred().serveNow(new ObjectId(object)));
    }

    /** Returns the refusal of a transaction because of the refusal of a step. */
    public static CommandOutcome ofStep(int number, CommandOutcome refusal) {
        return prefixed(
                "Step " + number, ((Refused) refusal).refusal().toBuilder().setStep(number));
    }

    private static CommandOutcome prefixed(String part, Refusal.Builder refusal) {
        return new Refused(refusal.setDetail(
                        part + " of the transaction was refused, so no step took effect. " + refusal.getDetail())
                .build());
    }

    private static CommandOutcome resultsTooLarge(long bytes) {
        return CommandOutcome.tooLarge(
                "transaction-result-bytes",
                "The results have " + bytes + " bytes; the limit is " + Limits.TRANSACTION_RESULT_BYTES
                        + " (transaction-result-bytes). Discard the results that you do not need, or read less.");
    }

    private static CommandOutcome tooMuchWork() {
        return CommandOutcome.tooLarge(
                "transaction-work",
                "The transaction needs " + Limits.TRANSACTION_WORK + " units of work or more, which is the limit"
                        + " (transaction-work). Use fewer or smaller values, or several transactions.");
    }
}
