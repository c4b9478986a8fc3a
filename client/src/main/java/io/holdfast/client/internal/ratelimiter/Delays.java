// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.ratelimiter;

import io.holdfast.client.internal.command.ClientContext;
import io.holdfast.client.internal.concurrent.CallFuture;
import io.holdfast.client.internal.session.SessionKeeper;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Lets the calls of a client wait until their permits are usable. They fail when the client is closed. */
@SuppressWarnings("CollectionUndefinedEquality") // futures are compared by identity
final class Delays {
    private final ClientContext client;
    private final Set<CompletableFuture<?>> waiting = ConcurrentHashMap.newKeySet();
    private final CountDownLatch closed = new CountDownLatch(1);

    private Delays(ClientContext client) {
        this.client = client;
        client.keeper().whenEnded(() -> {
            closed.countDown();
            waiting.forEach(this::fail);
        });
    }

    static Delays of(ClientContext client) {
        return client.state(Delays.class, () -> new Delays(client));
    }

    /** Blocks for the delay. */
    void sleep(Duration delay) throws InterruptedException {
        if (!delay.isZero() && closed.await(delay.toNanos(), TimeUnit.NANOSECONDS)) {
            throw SessionKeeper.closedException();
        }
    }

    /** Returns a future that completes with the result after the delay, on the callback executor. */
    <T extends @Nullable Object> CompletableFuture<T> after(Duration delay, T result) {
        if (delay.isZero()) {
            return CompletableFuture.completedFuture(result);
        }
        CompletableFuture<T> future = new CallFuture<>();
        waiting.add(future);
        if (client.keeper().isClosing()) {
            fail(future);
        } else {
            client.keeper().later(() -> end(future, () -> future.complete(result)), delay.toNanos());
        }
        return future;
    }

    private void fail(CompletableFuture<?> future) {
        end(future, () -> future.completeExceptionally(SessionKeeper.closedException()));
    }

    private void end(CompletableFuture<?> future, Runnable completion) {
        if (waiting.remove(future)) {
            client.callbacks().dispatch(completion, rejection -> completion.run());
        }
    }
}
