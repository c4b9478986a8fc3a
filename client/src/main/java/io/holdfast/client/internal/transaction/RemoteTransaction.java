// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.transaction;

import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.object.Guard;
import io.holdfast.client.step.Precondition;
import io.holdfast.client.step.Step;
import io.holdfast.client.transaction.Transaction;
import io.holdfast.client.transaction.TransactionResult;
import io.holdfast.protocol.v1.TransactionCondition;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** Collects the parts of a transaction. Each commit is a {@link Commit}. */
public final class RemoteTransaction implements Transaction {
    private final List<TransactionCondition> conditions = new ArrayList<>();
    private final List<RemoteStep<?>> then = new ArrayList<>();
    private final List<RemoteStep<?>> otherwise = new ArrayList<>();
    private CommandExecutor executor;

    /** Creates an empty transaction. */
    public RemoteTransaction(CommandExecutor executor) {
        this.executor = executor;
    }

    @Override
    public Transaction when(Precondition... added) {
        for (Precondition condition : added) {
            if (!(Objects.requireNonNull(condition, "condition") instanceof RemoteRead.Test test)
                    || !test.read().belongsTo(executor.client())) {
                throw RemoteStep.foreign("condition");
            }
            conditions.add(TransactionCondition.newBuilder()
                    .setComparison(test.comparison())
                    .build());
        }
        return this;
    }

    @Override
    public Transaction whenHeld(Guard guard) {
        TransactionCondition.Builder condition = TransactionCondition.newBuilder();
        condition.getHeldBuilder().setLock(guard.lock()).setToken(guard.token());
        conditions.add(condition.build());
        return this;
    }

    @Override
    public Transaction then(Step<?>... steps) {
        return add(then, Arrays.asList(steps));
    }

    @Override
    public Transaction then(Collection<? extends Step<?>> steps) {
        return add(then, steps);
    }

    @Override
    public Transaction otherwise(Step<?>... steps) {
        return add(otherwise, Arrays.asList(steps));
    }

    private Transaction add(List<RemoteStep<?>> branch, Collection<? extends Step<?>> steps) {
        for (Step<?> step : steps) {
            branch.add(RemoteStep.require(step, executor.client()));
        }
        return this;
    }

    @Override
    public Transaction guardedBy(LockHandle held) {
        executor = executor.guardedBy(held);
        return this;
    }

    @Override
    public Transaction guardedBy(Guard guard) {
        executor = executor.guarded(Objects.requireNonNull(guard, "guard"));
        return this;
    }

    @Override
    @SuppressWarnings("NullAway") // it does not infer the nullable type of the method reference
    public TransactionResult commit() {
        return Objects.requireNonNull(newCommit().send(executor, conditions, CommandExecutor::awaitUninterruptibly));
    }

    @Override
    @SuppressWarnings("NullAway") // null stands for a withdrawal, which follows the completion of the future
    public CompletableFuture<TransactionResult> commitAsync() {
        try {
            return newCommit().send(executor, conditions, CommandExecutor::awaitAsync);
        } catch (IllegalMonitorStateException | IllegalStateException e) { // as releaseAsync and ackAsync do
            return CompletableFuture.failedFuture(e);
        }
    }

    private Commit newCommit() {
        return new Commit(then, otherwise);
    }
}
