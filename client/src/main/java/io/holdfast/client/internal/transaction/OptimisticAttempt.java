// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.transaction;

import io.holdfast.client.errors.ClientClosedException;
import io.holdfast.client.errors.ClusterUnavailableException;
import io.holdfast.client.errors.ObjectDeletedException;
import io.holdfast.client.errors.PermissionDeniedException;
import io.holdfast.client.errors.SessionLostException;
import io.holdfast.client.errors.TransactionConflictException;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.ExactMatch;
import io.holdfast.client.internal.concurrent.Owner;
import io.holdfast.client.internal.transaction.RemoteRead.Test;
import io.holdfast.client.step.Read;
import io.holdfast.client.step.Step;
import io.holdfast.client.transaction.Attempt;
import io.holdfast.client.transaction.Transaction;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Query;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One attempt of an optimistic transaction: each read becomes the condition that its answer is unchanged. */
public final class OptimisticAttempt implements Attempt {
    /** Number of attempts unless the caller names one. Their delays sum to about 2 s. */
    public static final int DEFAULT_ATTEMPTS = 100;

    private static final long FIRST_DELAY_NANOS = TimeUnit.MICROSECONDS.toNanos(500);
    private static final long MOST_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final CommandExecutor executor;
    private final List<Test> unchanged = new ArrayList<>();
    private final List<RemoteStep<?>> steps = new ArrayList<>();

    /** Reads that were refused for rights. No condition can express that, so they are sent again. */
    private final Set<Query> denied = new LinkedHashSet<>();

    private int readCount;
    private boolean isOver;

    private OptimisticAttempt(CommandExecutor executor) {
        this.executor = executor;
    }

    /** Calls the function until one of its attempts commits, and returns the result of that call. */
    public static <T extends @Nullable Object> T run(
            CommandExecutor executor, int attempts, Function<? super Attempt, T> function) {
        return run(executor, attempts, function, Owner.current());
    }

    /** Runs the attempts on the callback executor. The caller of this method owns the locks that the steps acquire. */
    public static <T extends @Nullable Object> CompletableFuture<T> runAsync(
            CommandExecutor executor, Function<? super Attempt, T> function) {
        Owner caller = Owner.current();
        return executor.callbacks().supplyAsync(() -> run(executor, DEFAULT_ATTEMPTS, function, caller));
    }

    private static <T extends @Nullable Object> T run(
            CommandExecutor executor, int attempts, Function<? super Attempt, T> function, Owner caller) {
        if (attempts < 1) {
            throw new IllegalArgumentException("The number of attempts is not positive: " + attempts);
        }
        for (int failed = 0; failed < attempts; failed++) {
            if (failed > 1) { // one conflict is no sign of contention
                LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(mostDelayNanos(failed)));
            }
            OptimisticAttempt attempt = new OptimisticAttempt(executor);
            T result;
            try {
                result = function.apply(attempt);
            } catch (Throwable e) { // also a failed assertion, or a checked exception of another JVM language
                if (attempt.mayBeInconsistent(e)) {
                    continue;
                }
                throw e;
            } finally {
                attempt.isOver = true;
            }
            if (caller.call(attempt::commit)) {
                return result;
            }
        }
        throw new TransactionConflictException("Other calls have changed what the transaction had read, in each of its "
                + attempts + " attempts. Nothing was changed. Try again later, or take turns with a lock.");
    }

    /** Returns the bound of the random delay after that many conflicts. */
    static long mostDelayNanos(int conflicts) {
        return Math.min(MOST_DELAY_NANOS, FIRST_DELAY_NANOS << Math.min(conflicts, 20));
    }

    private boolean commit() {
        try {
            return (steps.isEmpty() && readCount <= 1) || (areStillDenied() && commitSteps());
        } catch (IndexOutOfBoundsException
                | ObjectDeletedException
                | PermissionDeniedException
                | IllegalArgumentException refusal) { // these can precede the test of a false condition
            if (mayBeInconsistent(refusal)) {
                return false;
            }
            throw refusal;
        }
    }

    private boolean commitSteps() {
        List<RemoteStep<?>> observed =
                steps.stream().filter(RemoteStep::isObserved).toList();
        try {
            return commit(unchanged, stepsWithResults(observed));
        } catch (IllegalArgumentException e) { // nothing has changed, and the results may have been too large
            if (observed.isEmpty()) {
                throw e;
            }
            return commit(unchanged, stepsWithResults(List.of()));
        }
    }

    private List<Step<?>> stepsWithResults(List<RemoteStep<?>> wanted) {
        return steps.stream()
                .<Step<?>>map(step -> wanted.contains(step) ? step : step.withoutResult())
                .toList();
    }

    private boolean commit(List<Test> conditions, List<Step<?>> then) {
        return ExactMatch.write(conditions.stream().anyMatch(Test::needsExactMatch), exact -> {
            Transaction transaction = new RemoteTransaction(executor).then(then);
            conditions.forEach(each -> transaction.when(exact ? each.exact() : each));
            return transaction.commit().succeeded();
        });
    }

    private boolean areStillDenied() {
        return denied.stream().allMatch(this::isDenied);
    }

    private boolean isDenied(Query query) {
        try {
            var _ = executor.beginQuery(query.toBuilder()).get();
            return false;
        } catch (IndexOutOfBoundsException | ObjectDeletedException e) {
            return false;
        } catch (PermissionDeniedException e) {
            return true;
        }
    }

    /** Returns whether a read is outdated, so that it may have caused the exception. */
    private boolean mayBeInconsistent(Throwable thrown) {
        if (thrown instanceof SessionLostException
                || thrown instanceof ClusterUnavailableException
                || thrown instanceof ClientClosedException
                || thrown instanceof InterruptedException) {
            return false;
        }
        try {
            for (int from = 0; from < unchanged.size(); from += Limits.TRANSACTION_STEPS) {
                int to = Math.min(unchanged.size(), from + Limits.TRANSACTION_STEPS);
                if (!commit(unchanged.subList(from, to), List.of())) {
                    return true;
                }
            }
            return !areStillDenied();
        } catch (IndexOutOfBoundsException | ObjectDeletedException | PermissionDeniedException e) {
            return true; // the cluster has answered this read before
        } catch (RuntimeException e) {
            thrown.addSuppressed(e);
            return false;
        }
    }

    @Override
    public <T extends @Nullable Object> T read(Read<T> read) {
        return begin(read).get();
    }

    @Override
    public <T extends @Nullable Object> List<T> readAll(List<? extends Read<T>> reads) {
        List<Supplier<T>> begun = new ArrayList<>(reads.size());
        reads.forEach(read -> begun.add(begin(read)));
        List<T> values = new ArrayList<>(reads.size());
        begun.forEach(answer -> values.add(answer.get()));
        return values;
    }

    /** Sends a read. The returned function waits for its answer. */
    private <T extends @Nullable Object> Supplier<T> begin(Read<T> read) {
        requireRunning();
        RemoteRead<T> own = (RemoteRead<T>) RemoteStep.require(read, executor.client());
        Supplier<Answer> pending = executor.beginQuery(own.query().toBuilder());
        return () -> {
            readCount++; // also if the object is deleted, which is final and so needs no condition
            Answer answer;
            try {
                answer = pending.get();
            } catch (IndexOutOfBoundsException e) {
                if (own.query().hasList()) { // the length of an array never changes
                    unchanged.add(own.isStillOutOfBounds());
                }
                throw e;
            } catch (PermissionDeniedException e) {
                denied.add(own.query());
                throw e;
            }
            unchanged.add(own.isUnchanged(answer));
            return own.decode(answer);
        };
    }

    @Override
    public void then(Step<?>... added) {
        requireRunning();
        for (Step<?> step : added) {
            steps.add(RemoteStep.require(step, executor.client()));
        }
    }

    private void requireRunning() {
        if (isOver) {
            throw new IllegalStateException(
                    "The attempt is over. Use it only within the function that has received it.");
        }
    }
}
