// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.lock;

import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.TypedCommand;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.ConditionCommand;
import io.holdfast.protocol.v1.ConditionNotify;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One call that signals waiters of a condition, with as many commands as necessary. All commands carry the token that
 * the lock has at the beginning. If the caller releases the lock between two commands, the cluster refuses the rest.
 */
final class ConditionSignal {
    private final ConditionCaller holder;
    private final CommandExecutor executor;
    private final ConditionCommand command;

    private ConditionSignal(ConditionCaller holder, long condition) {
        this.holder = holder;
        this.executor = holder.executor();
        this.command = holder.command(condition).build();
    }

    /**
     * Creates a call of the lock's holder.
     *
     * @throws IllegalMonitorStateException if the client knows that the lock was lost
     */
    static ConditionSignal of(ConditionCaller holder, long condition) {
        return new ConditionSignal(holder, condition);
    }

    /** Wakes all waiters with one command. Returns their number. */
    int all() {
        return execute(everyone());
    }

    /** Wakes all waiters like {@link #all}, without blocking. */
    CompletableFuture<@Nullable Void> allAsync() {
        return executeAsync(everyone(), count -> null);
    }

    /** Wakes up to {@code count} waiters. Returns their number. */
    int first(int count) {
        int woken = 0;
        int part;
        do {
            part = execute(upTo(count - woken));
            woken += part;
        } while (mayLeaveWaiters(part) && woken < count);
        return woken;
    }

    /** Wakes waiters like {@link #first}, without blocking. */
    CompletableFuture<Integer> firstAsync(int count) {
        return executeAsync(upTo(count), woken -> woken).thenCompose(part -> {
            if (!mayLeaveWaiters(part) || part == count) {
                return CompletableFuture.completedFuture(part);
            }
            return firstAsync(count - part).thenApply(rest -> part + rest);
        });
    }

    /**
     * Returns whether the command may have left waiters that it should have woken, because it has reached its limit.
     */
    private static boolean mayLeaveWaiters(int woken) {
        return woken == Limits.NOTIFIED_AT_ONCE;
    }

    private static ConditionNotify.Builder everyone() {
        return ConditionNotify.newBuilder().setAll(true);
    }

    private static ConditionNotify.Builder upTo(int count) {
        return ConditionNotify.newBuilder().setCount(count);
    }

    private int execute(ConditionNotify.Builder notify) {
        try {
            return executor.execute(command(notify, woken -> woken));
        } catch (RuntimeException e) {
            throw holder.refused(e);
        }
    }

    private <T extends @Nullable Object> CompletableFuture<T> executeAsync(
            ConditionNotify.Builder notify, Function<Integer, T> reader) {
        return executor.executeAsync(command(notify, reader))
                .exceptionallyCompose(error -> CompletableFuture.failedFuture(
                        error instanceof RuntimeException e ? holder.refused(e) : error));
    }

    private <T extends @Nullable Object> TypedCommand<T> command(
            ConditionNotify.Builder notify, Function<Integer, T> reader) {
        return new TypedCommand<>(
                Command.newBuilder().setCondition(command.toBuilder().setNotify(notify)),
                reply -> reader.apply((int) reply.getCondition().getNotified().getCount()));
    }
}
