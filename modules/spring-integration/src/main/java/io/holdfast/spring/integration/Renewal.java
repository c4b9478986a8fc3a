// SPDX-License-Identifier: Apache-2.0
package io.holdfast.spring.integration;

import io.holdfast.client.LockOwner;
import io.holdfast.client.errors.ClientClosedException;
import io.holdfast.client.errors.ObjectDeletedException;
import io.holdfast.client.lock.LockHandle;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Renews the lease of a hold until it is stopped, the hold is lost, or its owner ends. Thread-safe.
 *
 * <p>It uses the timer of the JDK. A scheduler of Spring may be occupied by the very job that holds the lock, and stops
 * its periodic tasks at a shutdown while that job still runs.
 */
final class Renewal {
    private static final long LEAST_MILLIS = 10;

    private final LockHandle handle;
    private final LockOwner holder = LockOwner.current();
    private @Nullable CompletableFuture<Boolean> next;

    /** Lets a renewal that is already due notice a stop. */
    private long stops;

    Renewal(LockHandle handle) {
        this.handle = handle;
    }

    /** Renews this lease after each third of it, instead of an earlier one. */
    synchronized void keep(Duration lease) {
        stop();
        CompletableFuture<Boolean> due = new CompletableFuture<>();
        next = due;
        long stopsBefore = stops;
        var _ = due.thenRun(() -> renew(stopsBefore, lease));
        long millis = Math.max(LEAST_MILLIS, TimeUnit.MILLISECONDS.convert(lease) / 3);
        var _ = due.completeOnTimeout(true, millis, TimeUnit.MILLISECONDS);
    }

    private synchronized void renew(long stopsBefore, Duration lease) {
        if (stops == stopsBefore && !holder.hasEnded()) {
            keep(lease);
            CompletableFuture<?> _ = handle.extendLeaseAsync(lease).whenComplete((nothing, failure) -> {
                Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
                if (cause instanceof IllegalMonitorStateException
                        || cause instanceof ObjectDeletedException
                        || cause instanceof ClientClosedException) {
                    stop();
                }
            });
        }
    }

    synchronized void stop() {
        stops++;
        if (next != null) {
            next.cancel(false);
            next = null;
        }
    }
}
