// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.command;

import io.holdfast.client.errors.CallbackRejectedException;
import io.holdfast.client.internal.concurrent.CallFuture;
import io.holdfast.client.internal.session.Completion;
import io.holdfast.client.internal.session.PendingRequest;
import io.holdfast.client.internal.session.Session;
import io.holdfast.client.internal.session.SessionKeeper;
import io.holdfast.protocol.v1.Reply;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A wait that was sent. Its caller uses one of three ways to get the outcome, and the {@link WaitPolicy} decides the
 * rest.
 *
 * <p>If the caller does not get the outcome, for example because of an {@link Error}, the wait is cancelled, and a
 * grant is returned.
 */
record PendingWait<T extends @Nullable Object>(
        WaitCommand<T> command,
        Session session,
        PendingRequest pending,
        SessionKeeper keeper,
        CallbackDispatcher callbacks) {

    /**
     * Time between the timeout of a wait and its cancellation by the client. Normally the cluster reports the timeout
     * before.
     */
    private static final long SLACK_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

    /** Returns the exception of an interrupt that has ended a wait without an effect. */
    static InterruptedException interrupted(WaitCommand<?> command, boolean isWithdrawn) {
        Runnable withdrawn = command.withdrawn();
        if (isWithdrawn && withdrawn != null) {
            withdrawn.run();
        }
        Thread.interrupted(); // clear the status, because the exception reports the interrupt
        return new InterruptedException();
    }

    T interruptibly() throws InterruptedException {
        try {
            return read(command.policy() == WaitPolicy.SIGNAL ? pending.await() : decision());
        } catch (Throwable e) {
            abandon();
            throw e;
        }
    }

    /**
     * Waits for the decision of the cluster. An interrupt, or a timeout that the cluster has not reported, asks the
     * cluster to end the wait.
     */
    private Completion decision() throws InterruptedException {
        try {
            return command.hasLocalEnd() ? pending.await(localNanos()) : pending.await();
        } catch (TimeoutException e) {
            session.cancel(pending);
            return pending.awaitUninterruptibly();
        } catch (InterruptedException e) {
            session.cancel(pending);
            Completion completion = pending.awaitUninterruptibly();
            Thread.currentThread().interrupt();
            if (completion.isCancelled()) {
                throw interrupted(command, completion.isWithdrawn());
            }
            return completion;
        }
    }

    T uninterruptibly() {
        try {
            return read(pending.awaitUninterruptibly());
        } catch (Throwable e) {
            abandon();
            throw e;
        }
    }

    /** Returns the result. A wait that this client has cancelled counts as a timeout. */
    private T read(Completion completion) {
        pending.record(completion);
        return completion.isCancelled() ? command.timedOut() : read(completion.reply());
    }

    private T read(Reply reply) {
        return reply.hasTimedOut() ? command.timedOut() : command.reader().apply(reply, session);
    }

    /** Cancels the wait, because nobody waits for its outcome, and returns a grant that comes nevertheless. */
    private void abandon() {
        session.cancel(pending);
        pending.onCompletion(this::giveBack);
    }

    private void giveBack(Completion completion) {
        if (completion.isGrant() && command.giveBack() != null) {
            giveBack(read(completion));
        }
    }

    private void giveBack(T unwanted) {
        BiConsumer<T, Session> giveBack = command.giveBack();
        if (giveBack != null) {
            giveBack.accept(unwanted, session);
        }
    }

    CompletableFuture<T> future() {
        try {
            Runnable withdrawn = command.withdrawn();
            if (withdrawn != null) {
                pending.onCompletion(completion -> {
                    if (completion.isWithdrawn()) {
                        withdrawn.run();
                    }
                });
            }
            return command.policy() == WaitPolicy.ITEM ? outcomeFuture() : newFuture();
        } catch (Throwable e) { // for example if memory is exhausted
            abandon();
            throw e;
        }
    }

    private CompletableFuture<T> newFuture() {
        CompletableFuture<T> result = new CallFuture<>();
        pending.onCompletion(completion -> callbacks.dispatchGrant(
                result,
                () -> deliver(completion, result),
                rejection -> reject(completion, result, rejection),
                () -> giveBack(completion)));
        onCompletion(result, () -> session.cancel(pending));
        if (command.hasLocalEnd()) {
            Future<?> giveUp = keeper.schedule(() -> session.cancel(pending), localNanos());
            onCompletion(result, () -> giveUp.cancel(false));
        }
        return result;
    }

    private void deliver(Completion completion, CompletableFuture<T> result) {
        T value;
        try {
            value = read(completion);
        } catch (Throwable e) {
            result.completeExceptionally(e);
            return;
        }
        if (!result.complete(value) && completion.isGrant()) {
            giveBack(value);
        }
    }

    /** Handles the rejection of the result by the application's executor. */
    private void reject(Completion completion, CompletableFuture<T> result, Throwable rejection) {
        if (completion.isGrant()) {
            giveBack(completion); // first, because the completion of the future can run other code for a long time
            result.completeExceptionally(new CallbackRejectedException(rejection));
        } else {
            deliver(completion, result);
        }
    }

    /**
     * Returns a future that is completed with the outcome even if the application's executor rejects the task, because
     * the outcome must not be lost.
     */
    private CompletableFuture<T> outcomeFuture() {
        OutcomeFuture<T> result = new OutcomeFuture<>(() -> session.cancel(pending));
        pending.onCompletion(completion -> {
            Runnable decided = () -> result.decided(() -> read(completion.reply()));
            callbacks.dispatch(decided, rejection -> decided.run());
        });
        return result;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the tasks do not throw
    private static void onCompletion(CompletableFuture<?> result, Runnable task) {
        result.whenComplete((value, error) -> task.run());
    }

    private long localNanos() {
        long nanos = command.timeoutNanos() + SLACK_NANOS;
        return nanos < 0 ? Long.MAX_VALUE : nanos;
    }
}
