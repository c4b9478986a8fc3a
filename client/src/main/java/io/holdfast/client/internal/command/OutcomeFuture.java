// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.command;

import io.holdfast.client.internal.concurrent.CallFuture;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The future of a wait whose outcome must not be lost.
 *
 * <p>If the application cancels or completes the future, also by {@link #orTimeout}, the cluster is asked to end the
 * wait. If the cluster then ends the wait, the future is completed as requested. If the grant came earlier, the future
 * is completed with the grant.
 */
final class OutcomeFuture<T extends @Nullable Object> extends CallFuture<T> {
    private final AtomicReference<@Nullable Runnable> wish = new AtomicReference<>();

    /** Dropped with the decision, because it refers to the request and its reply, a second copy of each item. */
    private volatile Runnable giveUp;

    /**
     * Creates the future of a wait.
     *
     * @param giveUp asks the cluster to end the wait
     */
    OutcomeFuture(Runnable giveUp) {
        this.giveUp = giveUp;
    }

    /** Completes the future with the decision of the cluster. */
    void decided(Supplier<T> outcome) {
        giveUp = () -> {};
        try {
            super.complete(outcome.get());
        } catch (CancellationException e) {
            Runnable wished = wish.get();
            if (wished == null) {
                super.completeExceptionally(e);
            } else {
                wished.run();
            }
        } catch (Throwable e) {
            super.completeExceptionally(e);
        }
    }

    /**
     * Asks the cluster to end the wait, and remembers the requested completion. Returns false, because the result is
     * not known yet.
     */
    private boolean giveUp(Runnable asWished) {
        if (!isDone() && wish.compareAndSet(null, asWished)) {
            giveUp.run();
        }
        return false;
    }

    @Override
    public boolean cancel(boolean mayInterruptIfRunning) {
        return isCancelled() || giveUp(() -> super.cancel(mayInterruptIfRunning));
    }

    @Override
    public boolean complete(T value) {
        return giveUp(() -> super.complete(value));
    }

    @Override
    public boolean completeExceptionally(Throwable error) {
        return giveUp(() -> super.completeExceptionally(error));
    }
}
