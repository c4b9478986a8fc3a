// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.command;

import io.holdfast.client.errors.CallbackRejectedException;
import io.holdfast.client.internal.concurrent.CallFuture;
import io.holdfast.client.internal.concurrent.Callback;
import io.holdfast.client.internal.concurrent.Callbacks;
import io.holdfast.client.internal.concurrent.Owner;
import io.holdfast.client.internal.concurrent.StackSpace;
import io.holdfast.client.internal.session.SessionKeeper;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Completes futures, and runs functions of the application, on the callback executor. */
public final class CallbackDispatcher {
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final SessionKeeper keeper;
    private final Callbacks callbacks;
    private final Consumer<Callback> threads;

    CallbackDispatcher(SessionKeeper keeper, Callbacks callbacks) {
        this(keeper, callbacks, callbacks::execute);
    }

    private CallbackDispatcher(SessionKeeper keeper, Callbacks callbacks, Consumer<Callback> threads) {
        this.keeper = keeper;
        this.callbacks = callbacks;
        this.threads = threads;
    }

    /** Returns a dispatcher that uses {@link #ownThreads} instead of the callback executor. */
    CallbackDispatcher onOwnThreads() {
        return new CallbackDispatcher(keeper, callbacks, ownThreads()::execute);
    }

    /** Returns {@link Callbacks#ownThreads}. */
    public Executor ownThreads() {
        return callbacks.ownThreads();
    }

    /** Calls a listener; see {@link Callbacks#callListener}. */
    public void callListener(Runnable call) {
        submit(new Callback(call, rejection -> {}), callbacks::callListener);
    }

    /**
     * Runs a task on the callback executor.
     *
     * @param rejected receives the exception if the application's executor rejects the task, on a thread of the client
     */
    public void dispatch(Runnable task, Consumer<Throwable> rejected) {
        submit(new Callback(task, rejected), threads);
    }

    /**
     * Dispatches a task that passes a grant to a future. If the future ends first, {@code unwanted} runs at once
     * instead. It cannot wait for the executor, whose threads may wait for the same grant. The task must still
     * return a grant that the future does not accept.
     *
     * @param unwanted returns the grant; runs on any thread, and must not block
     */
    public void dispatchGrant(
            CompletableFuture<?> future, Runnable task, Consumer<Throwable> rejected, Runnable unwanted) {
        AtomicBoolean isTaken = new AtomicBoolean();
        Consumer<Runnable> first = action -> {
            if (!isTaken.getAndSet(true)) {
                action.run();
            }
        };
        var _ = future.whenComplete((_, _) -> {
            if (!isTaken.get() && StackSpace.isEnoughToSend()) { // otherwise the task returns the grant
                first.accept(unwanted);
            }
        });
        dispatch(() -> first.accept(task), rejection -> first.accept(() -> rejected.accept(rejection)));
    }

    private void submit(Callback callback, Consumer<Callback> to) {
        try {
            to.accept(callback);
        } catch (OutOfMemoryError e) { // for example for a new thread; memory may be available later
            keeper.later(() -> submit(callback, to), RETRY_NANOS);
        }
    }

    /**
     * Completes a future with the answer of the cluster. If the application's executor rejects the task, the future
     * fails with the refusal of the cluster if there is one, and with a {@link CallbackRejectedException} otherwise.
     */
    <R, T extends @Nullable Object> void complete(
            CompletableFuture<T> future, Supplier<R> answer, Function<R, T> reader) {
        dispatch(
                () -> complete(future, () -> reader.apply(answer.get())),
                rejection -> complete(future, () -> {
                    var _ = answer.get(); // throws the refusal of the cluster
                    throw new CallbackRejectedException(rejection);
                }));
    }

    /**
     * Completes a future in any case, because somebody waits for it: also if a function of the application throws an
     * Error.
     */
    private static <T extends @Nullable Object> void complete(CompletableFuture<T> future, Supplier<T> result) {
        try {
            future.complete(result.get());
        } catch (Throwable e) {
            future.completeExceptionally(e);
        }
    }

    /** Runs a function like {@link #supplyAsync}, without a result. */
    public CompletableFuture<@Nullable Void> runAsync(Runnable function) {
        return supplyAsync(() -> {
            function.run();
            return null;
        });
    }

    /**
     * Runs a function that makes several calls on the callback executor. It occupies a thread until it returns. This is
     * the asynchronous variant of reads with many pages and of compare-and-set loops. Cancelling the future does not
     * stop a function that has begun.
     *
     * <p>The function is a new owner of locks, unless the caller's own thread runs it, as in an event loop.
     */
    public <T extends @Nullable Object> CompletableFuture<T> supplyAsync(Supplier<T> function) {
        StackSpace.requireToSend();
        CompletableFuture<T> future = new CallFuture<>();
        long caller = Owner.currentTag();
        dispatch(
                () -> {
                    if (!future.isCancelled()) {
                        complete(future, Owner.currentTag() == caller ? function : () -> Owner.callAsNew(function));
                    }
                },
                rejection ->
                        future.completeExceptionally(keeper.isClosing() ? SessionKeeper.closedException() : rejection));
        return future;
    }
}
