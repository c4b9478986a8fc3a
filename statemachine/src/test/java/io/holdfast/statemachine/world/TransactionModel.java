// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import static io.holdfast.statemachine.world.Violation.unless;

import com.google.protobuf.Message;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Comparison;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.StepResult;
import io.holdfast.protocol.v1.Transaction;
import io.holdfast.protocol.v1.TransactionCondition;
import io.holdfast.protocol.v1.TransactionReply;
import io.holdfast.protocol.v1.TransactionStep;
import io.holdfast.protocol.v1.Value;
import io.holdfast.statemachine.KindClasses;
import io.holdfast.statemachine.core.ApplyResult.Completion;
import io.holdfast.statemachine.dict.CanonicalText;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Model of transactions. The models of the kinds apply the steps, and serve no waiter meanwhile. If the kernel has
 * refused the transaction, they must arrive at the same refusal, and then forget the steps.
 */
final class TransactionModel {
    /** Elements of a list from which on the kernel may need several entries for a step. */
    private static final int LONG_LIST = Limits.LIST_PIECE / 2;

    private final WorldModel world;
    private final Consumer<Command> commands;

    /** Refusal of a transaction at a step, or at none. */
    private record Failure(RefusalCode code, int step) {}

    /** @param commands applies a command to the model */
    TransactionModel(WorldModel world, Consumer<Command> commands) {
        this.world = world;
        this.commands = commands;
    }

    static boolean isStep(Command.Builder command) {
        return KindGenerators.all().stream().anyMatch(kind -> kind.isStep(command));
    }

    void apply(Transaction transaction) {
        List<TransactionStep> all = new ArrayList<>(transaction.getThenList());
        all.addAll(transaction.getOtherwiseList());
        for (int i = 0; i < all.size(); i++) {
            if (all.get(i).hasCommand() && !isStep(all.get(i).getCommand().toBuilder())) {
                refused(new Failure(RefusalCode.INVALID_ARGUMENT, i + 1));
                return;
            }
        }
        for (TransactionCondition condition : transaction.getConditionsList()) {
            RefusalCode refusal = condition.hasHeld() ? null : refusal(condition.getComparison());
            if (refusal != null) {
                refused(new Failure(refusal, 0));
                return;
            }
            if (!(condition.hasHeld() ? world.tokens.holds(condition.getHeld()) : isTrue(condition.getComparison()))) {
                branch(false, transaction.getOtherwiseList(), transaction.getThenCount() + 1);
                return;
            }
        }
        branch(true, transaction.getThenList(), 1);
    }

    private void branch(boolean isThen, List<TransactionStep> steps, int first) {
        Outcome outcome = world.reported.upcoming(world.session, world.sequence);
        if (!outcome.hasDone()) {
            ModelSnapshot before = new ModelSnapshot(world);
            Failure failure = run(steps, first, outcome, world.reported.unusedRevision());
            before.restore();
            unless(failure != null, Invariant.SEMANTICS, "all of %s can take effect, but: %s", steps, outcome);
            refused(failure);
            return;
        }
        TransactionReply reply = outcome.getDone().getTransaction();
        unless(
                reply.getSucceeded() == isThen && reply.getResultsCount() == steps.size(),
                Invariant.SEMANTICS,
                "the conditions are %s, but the reply is %s",
                isThen,
                reply);
        long writes = steps.stream().filter(TransactionStep::hasCommand).count();
        long begin = world.reported.checkRevision(outcome.getDone().getRevision() - writes);
        Failure failure = run(steps, first, outcome, begin);
        unless(failure == null, Invariant.ATOMIC, "%s must be refused with %s, but: %s", steps, failure, reply);
        world.serving.afterSteps();
        world.done(Reply.newBuilder().setTransaction(reply));
    }

    private void refused(Failure failure) {
        world.serving.catchUp(0);
        Completion next = world.reported.peek();
        unless(
                next == null || (next.session().value() == world.session && next.sequence() == world.sequence),
                Invariant.ATOMIC,
                "a transaction that is refused with %s has caused %s",
                failure,
                next);
        world.refused(Invariant.ATOMIC, failure.code(), refusal -> refusal.getStep() == failure.step());
    }

    /** Applies steps whose revisions follow {@code begin}. Returns the refusal; null if all take effect. */
    private @Nullable Failure run(List<TransactionStep> steps, int first, Outcome outcome, long begin) {
        long revision = begin;
        for (int i = 0; i < steps.size(); i++) {
            TransactionStep step = steps.get(i);
            StepResult result =
                    outcome.hasDone() ? outcome.getDone().getTransaction().getResults(i) : null;
            if (result != null && step.getDiscardResult()) {
                unless(result.getSerializedSize() == 0, Invariant.SEMANTICS, "%s is not discarded", result);
                result = null;
            }
            if (isLongList(step) && isWaitAt(outcome, first + i)) {
                return new Failure(RefusalCode.WOULD_WAIT, first + i);
            }
            RefusalCode refusal = step.hasQuery()
                    ? read(step.getQuery(), result)
                    : write(step.getCommand(), result, ++revision, !outcome.hasDone());
            if (refusal != null) {
                return new Failure(refusal, first + i);
            }
        }
        return null;
    }

    private boolean isLongList(TransactionStep step) {
        ObjectModel list = world.object(step.getCommand().getList().getObject());
        return list != null && list.elements() >= LONG_LIST;
    }

    private static boolean isWaitAt(Outcome outcome, int step) {
        return outcome.getRefused().getCode() == RefusalCode.WOULD_WAIT
                && outcome.getRefused().getStep() == step;
    }

    private @Nullable RefusalCode write(Command command, @Nullable StepResult result, long revision, boolean isUndone) {
        Reply reported = result == null ? Reply.getDefaultInstance() : result.getReply();
        StepOutcome expected =
                new StepOutcome(reported.toBuilder().setRevision(revision).build(), isUndone);
        world.reported.step = expected;
        try {
            commands.accept(command);
        } finally {
            world.reported.step = null;
        }
        RefusalCode refusal = expected.refusalOfTransaction();
        unless(
                result == null || refusal != null || reported.equals(expected.reply),
                Invariant.SEMANTICS,
                "the step %s has the result %s, not %s",
                command,
                result,
                expected.reply);
        return refusal;
    }

    private @Nullable RefusalCode read(Query query, @Nullable StepResult result) {
        RefusalCode refusal = observe(query, false).refusal();
        if (refusal == null && result != null) {
            world.object(object(query)).checkAnswer(query, result.getAnswer(), world);
        }
        return refusal;
    }

    private Observation observe(Query query, boolean ofRevision) {
        ObjectModel object = world.object(object(query));
        return object == null
                        || object.kind
                                != KindClasses.kind(query.getQuestionCase().name())
                ? Observation.refused(WorldModel.missing(object(query), object != null))
                : object.observe(query, ofRevision);
    }

    private static long object(Query query) {
        Message question = (Message) query.getField(
                Query.getDescriptor().findFieldByNumber(query.getQuestionCase().getNumber()));
        return (Long) question.getField(question.getDescriptorForType().findFieldByName("object"));
    }

    private @Nullable RefusalCode refusal(Comparison comparison) {
        Observation seen = observe(comparison.getQuery(), comparison.getOfRevision());
        boolean needsNumber = comparison.getOperatorValue() >= Comparison.Operator.LESS_VALUE;
        return needsNumber && seen.value() != null && !isNumber(seen.value()) ? RefusalCode.WRONG_TYPE : seen.refusal();
    }

    private static boolean isNumber(Value value) {
        return value.hasInteger() || value.hasReal() || value.hasBigInteger();
    }

    private boolean isTrue(Comparison comparison) {
        Value seen = observe(comparison.getQuery(), comparison.getOfRevision()).value();
        Value operand = comparison.hasOperand() ? comparison.getOperand() : null;
        return switch (comparison.getOperator()) {
            case EQUAL -> text(seen).equals(text(operand));
            case NOT_EQUAL -> !text(seen).equals(text(operand));
            case LESS -> number(seen) < number(operand);
            case AT_MOST -> number(seen) <= number(operand);
            case GREATER -> number(seen) > number(operand);
            case AT_LEAST -> number(seen) >= number(operand);
            case UNRECOGNIZED -> throw new AssertionError(comparison);
        };
    }

    private static String text(@Nullable Value value) {
        return value == null ? "absent" : CanonicalText.text(value);
    }

    /** Returns NaN for an absent value. The operands of a world are so small that rounding changes no order. */
    private static double number(@Nullable Value value) {
        if (value == null) {
            return Double.NaN;
        }
        return value.hasBigInteger()
                ? new BigInteger(value.getBigInteger().toByteArray()).doubleValue()
                : value.getReal() + value.getInteger();
    }
}
