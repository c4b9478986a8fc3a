// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.transaction;

import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.Recorder;
import io.holdfast.client.internal.command.WaitCommand;
import io.holdfast.client.internal.command.WaitPolicy;
import io.holdfast.client.internal.session.Completion;
import io.holdfast.client.internal.session.Session;
import io.holdfast.client.internal.session.SessionState;
import io.holdfast.client.step.Step;
import io.holdfast.client.transaction.TransactionResult;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.StepResult;
import io.holdfast.protocol.v1.Transaction;
import io.holdfast.protocol.v1.TransactionCondition;
import io.holdfast.protocol.v1.TransactionReply;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One commit of a transaction. It gives each step the completion that it would have as a single command, so locks,
 * permits and deliveries are recorded by the same code in both cases.
 */
final class Commit {
    private static final Completion NO_EFFECT = new Completion.Withdrawn();

    /** The steps of {@code then}, followed by those of {@code otherwise}, as a refusal numbers them. */
    private final List<RemoteStep<?>> steps;

    private final int thenCount;
    private final List<StepRun<?>> runs;

    /** The grants whose end has begun, by their identities. */
    private final IdentityHashMap<Object, Grant> grants = new IdentityHashMap<>(0);

    private volatile boolean isRecorded;

    Commit(List<RemoteStep<?>> then, List<RemoteStep<?>> otherwise) {
        this.steps = new ArrayList<>(then);
        this.steps.addAll(otherwise);
        this.thenCount = then.size();
        this.runs = new ArrayList<>(steps.size());
    }

    /** Begins the steps, and passes the command to {@code call}. */
    <R extends @Nullable Object> R send(
            CommandExecutor executor,
            List<TransactionCondition> conditions,
            BiFunction<CommandExecutor, WaitCommand<@Nullable TransactionResult>, R> call) {
        try {
            Transaction.Builder message = Transaction.newBuilder().addAllConditions(conditions);
            Session session = executor.boundSession();
            for (int i = 0; i < steps.size(); i++) {
                StepRun<?> run = begin(i);
                message = i < thenCount ? message.addThen(run.message()) : message.addOtherwise(run.message());
                // Of two sessions, at least one is lost. The commit must fail with it.
                boolean isKept = run.session() == null || (session != null && session.state() == SessionState.LOST);
                session = isKept ? session : run.session();
            }
            return call.apply(session == null ? executor : executor.boundTo(session), command(message));
        } catch (Throwable e) {
            if (!isRecorded) { // the command may not have been submitted
                record(index -> NO_EFFECT, executor.currentSession());
            }
            throw e;
        }
    }

    private StepRun<?> begin(int index) {
        Grant grant = steps.get(index).grant();
        if (grant != null) {
            requireFirstInBranch(index, grant);
            if (!grants.containsKey(grant.identity())) {
                grant.begin().run();
                grants.put(grant.identity(), grant);
            }
        }
        StepRun<?> run = steps.get(index).begin();
        runs.add(run);
        return run;
    }

    private void requireFirstInBranch(int index, Grant grant) {
        for (int i = index < thenCount ? 0 : thenCount; i < index; i++) {
            if (ends(i, grant)) {
                throw new IllegalArgumentException(
                        "Steps " + (i + 1) + " and " + (index + 1) + " both end " + grant.identity() + ". Remove one.");
            }
        }
    }

    @SuppressWarnings("ReferenceEquality") // the same grant
    private boolean ends(int index, Grant grant) {
        Grant ofStep = steps.get(index).grant();
        return ofStep != null && ofStep.identity() == grant.identity();
    }

    private WaitCommand<@Nullable TransactionResult> command(Transaction.Builder message) {
        return WaitCommand.of(
                        WaitPolicy.GRANT,
                        0,
                        never -> {},
                        () -> Command.newBuilder().setTransaction(message))
                .<@Nullable TransactionResult>reading(null, Results::new, (unwanted, session) -> {
                    if (unwanted instanceof Results results) {
                        results.giveBack();
                    }
                })
                .recordedBy((completion, session) -> {
                    isRecorded = true;
                    record(index -> ofStep(index, completion), session);
                });
    }

    private void record(IntFunction<Completion> completions, Session session) {
        for (int i = 0; i < runs.size(); i++) {
            Recorder recorder = runs.get(i).recorder();
            if (recorder != null) {
                recorder.record(completions.apply(i), session);
            }
        }
        for (Grant grant : grants.values()) {
            grant.record(IntStream.range(0, runs.size())
                    .filter(index -> ends(index, grant))
                    .mapToObj(completions)
                    .filter(completion -> !completion.isWithdrawn())
                    .findFirst()
                    .orElse(NO_EFFECT));
        }
    }

    /** Returns the completion of a step, given that of the transaction. */
    private Completion ofStep(int index, Completion whole) {
        if (!(whole instanceof Completion.CommandOutcome decided)) {
            return whole;
        }
        Outcome.Builder outcome = Outcome.newBuilder();
        if (decided.outcome().hasRefused()) {
            Refusal refusal = decided.outcome().getRefused();
            return refusal.getStep() == index + 1 || refusal.getCode() == RefusalCode.SESSION_ENDED
                    ? new Completion.CommandOutcome(
                            outcome.setRefused(refusal.toBuilder().clearStep()).build())
                    : NO_EFFECT;
        }
        StepResult result = resultOf(index, decided.outcome().getDone().getTransaction());
        return result == null
                ? NO_EFFECT
                : new Completion.CommandOutcome(
                        outcome.setDone(result.getReply()).build());
    }

    /** Returns the result of a step; null if its branch has not run. */
    private @Nullable StepResult resultOf(int index, TransactionReply reply) {
        if (reply.getSucceeded() != (index < thenCount)) {
            return null;
        }
        return reply.getResults(reply.getSucceeded() ? index : index - thenCount);
    }

    /** Decodes each result when it is requested, so that a value that cannot be decoded hides no other. */
    private final class Results implements TransactionResult {
        private final Reply reply;
        private final Session session;

        Results(Reply reply, Session session) {
            this.reply = reply;
            this.session = session;
        }

        @Override
        public boolean succeeded() {
            return reply.getTransaction().getSucceeded();
        }

        @Override
        public long revision() {
            return reply.getRevision();
        }

        @Override
        @SuppressWarnings("unchecked") // the run at an index was made by the step at that index
        public <T extends @Nullable Object> T get(Step<T> step) {
            for (int i = steps.size() - 1; i >= 0; i--) {
                StepResult result = steps.get(i).equals(step) ? resultOf(i, reply.getTransaction()) : null;
                if (result != null) {
                    return ((StepRun<T>) runs.get(i)).reader().apply(result, session);
                }
            }
            throw new IllegalArgumentException("The step is not in the branch '" + (succeeded() ? "then" : "otherwise")
                    + "', which has run. Check succeeded() first, and pass the object that you gave to the builder.");
        }

        void giveBack() {
            for (int i = 0; i < runs.size(); i++) {
                BiConsumer<Reply, Session> giveBack = runs.get(i).giveBack();
                StepResult result = resultOf(i, reply.getTransaction());
                if (giveBack != null && result != null) {
                    giveBack.accept(result.getReply(), session);
                }
            }
        }

        @Override
        public String toString() {
            return "TransactionResult[" + (succeeded() ? "then" : "otherwise") + ", revision " + revision() + "]";
        }
    }
}
