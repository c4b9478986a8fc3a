// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.concurrent;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The future of an asynchronous call. Unrelated jobs can depend on one future, and one task then runs all their stages.
 * So only the first stage of a future continues its {@link Owner.Chain}, and each further stage begins another one.
 */
@SuppressWarnings("NullAway") // the stages pass on the nulls of the JDK's methods
public class CallFuture<T extends @Nullable Object> extends CompletableFuture<T> {
    /** The chain of the stage that completes this future, until a following stage takes it. */
    private final AtomicReference<Owner.@Nullable Chain> open = new AtomicReference<>();

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        return new CallFuture<>();
    }

    private <U> CompletableFuture<U> stage(Object code, Function<Owner.Chain, CompletableFuture<U>> attach) {
        Objects.requireNonNull(code, "code");
        Owner.Chain chain = Objects.requireNonNullElseGet(open.getAndSet(null), Owner.Chain::new);
        CompletableFuture<U> next = chain.extend(attach);
        ((CallFuture<U>) next).open.set(chain);
        return next;
    }

    @Override
    public <U> CompletableFuture<U> thenApply(Function<? super T, ? extends U> code) {
        return stage(code, chain -> super.thenApply(value -> chain.call(() -> code.apply(value))));
    }

    @Override
    public CompletableFuture<Void> thenAccept(Consumer<? super T> code) {
        return stage(code, chain -> super.thenAccept(value -> chain.run(() -> code.accept(value))));
    }

    @Override
    public CompletableFuture<Void> thenRun(Runnable code) {
        return stage(code, chain -> super.thenRun(() -> chain.run(code)));
    }

    @Override
    public <U> CompletableFuture<U> thenCompose(Function<? super T, ? extends CompletionStage<U>> code) {
        return stage(code, chain -> super.thenCompose(value -> chain.call(() -> code.apply(value))));
    }

    @Override
    public <U> CompletableFuture<U> handle(BiFunction<? super T, Throwable, ? extends U> code) {
        return stage(code, chain -> super.handle((value, error) -> chain.call(() -> code.apply(value, error))));
    }

    @Override
    public CompletableFuture<T> whenComplete(BiConsumer<? super T, ? super Throwable> code) {
        return stage(code, chain -> super.whenComplete((value, error) -> chain.run(() -> code.accept(value, error))));
    }

    @Override
    public CompletableFuture<T> exceptionally(Function<Throwable, ? extends T> code) {
        return stage(code, chain -> super.exceptionally(error -> chain.call(() -> code.apply(error))));
    }

    @Override
    public CompletableFuture<T> exceptionallyCompose(Function<Throwable, ? extends CompletionStage<T>> code) {
        return stage(code, chain -> super.exceptionallyCompose(error -> chain.call(() -> code.apply(error))));
    }

    @Override
    public <U, V> CompletableFuture<V> thenCombine(
            CompletionStage<? extends U> other, BiFunction<? super T, ? super U, ? extends V> code) {
        return stage(code, chain -> super.thenCombine(other, (a, b) -> chain.call(() -> code.apply(a, b))));
    }

    @Override
    public <U> CompletableFuture<Void> thenAcceptBoth(
            CompletionStage<? extends U> other, BiConsumer<? super T, ? super U> code) {
        return stage(code, chain -> super.thenAcceptBoth(other, (a, b) -> chain.run(() -> code.accept(a, b))));
    }

    @Override
    public CompletableFuture<Void> runAfterBoth(CompletionStage<?> other, Runnable code) {
        return stage(code, chain -> super.runAfterBoth(other, () -> chain.run(code)));
    }

    @Override
    public <U> CompletableFuture<U> applyToEither(CompletionStage<? extends T> other, Function<? super T, U> code) {
        return stage(code, chain -> super.applyToEither(other, value -> chain.call(() -> code.apply(value))));
    }

    @Override
    public CompletableFuture<Void> acceptEither(CompletionStage<? extends T> other, Consumer<? super T> code) {
        return stage(code, chain -> super.acceptEither(other, value -> chain.run(() -> code.accept(value))));
    }

    @Override
    public CompletableFuture<Void> runAfterEither(CompletionStage<?> other, Runnable code) {
        return stage(code, chain -> super.runAfterEither(other, () -> chain.run(code)));
    }
}
