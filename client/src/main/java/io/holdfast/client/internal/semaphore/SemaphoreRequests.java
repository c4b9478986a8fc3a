// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.semaphore;

import io.holdfast.client.errors.CallbackRejectedException;
import io.holdfast.client.errors.LeaseLostException;
import io.holdfast.client.errors.SessionLostException;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.internal.command.TypedCommand;
import io.holdfast.client.internal.command.WaitCommand;
import io.holdfast.client.internal.command.WaitPolicy;
import io.holdfast.client.internal.session.Session;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.SemaphoreAcquire;
import io.holdfast.protocol.v1.SemaphoreCommand;
import io.holdfast.protocol.v1.SemaphoreDrain;
import io.holdfast.protocol.v1.SemaphoreRelease;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Creates the commands of a semaphore, and records what this client holds. */
record SemaphoreRequests(ObjectRef object, boolean owned, CommandExecutor executor, HeldPermits held) {

    WaitCommand<@Nullable Void> acquire(int permits) {
        return acquire(permits, WaitCommand.UNBOUNDED, null, null, null);
    }

    WaitCommand<Boolean> tryAcquire(int permits, long timeoutNanos) {
        return acquire(permits, timeoutNanos, true, false, null);
    }

    CompletableFuture<@Nullable Void> acquireAsync(int permits) {
        return this.<@Nullable Void>acquireAsync(permits, WaitCommand.UNBOUNDED, null, null);
    }

    CompletableFuture<Boolean> tryAcquireAsync(int permits, long timeoutNanos) {
        return acquireAsync(permits, timeoutNanos, true, false);
    }

    private <T extends @Nullable Object> CompletableFuture<T> acquireAsync(
            int permits, long timeoutNanos, T granted, T timedOut) {
        if (!owned) {
            return executor.awaitAsync(acquire(permits, timeoutNanos, granted, timedOut, null));
        }
        UnansweredPermits.Acquire asked = held.asking(object.id(), checked(permits));
        try {
            CompletableFuture<T> result = executor.awaitAsync(acquire(permits, timeoutNanos, granted, timedOut, asked));
            CompletableFuture<?> unused = result.whenComplete((value, error) -> held.ended(asked));
            return result;
        } catch (Throwable e) {
            held.ended(asked);
            throw e;
        }
    }

    private <T extends @Nullable Object> WaitCommand<T> acquire(
            int permits, long timeoutNanos, T granted, T timedOut, UnansweredPermits.@Nullable Acquire asked) {
        SemaphoreAcquire.Builder acquire = SemaphoreAcquire.newBuilder()
                .setPermits(checked(permits))
                .setOwnerTag(Thread.currentThread().getId());
        return WaitCommand.of(
                        WaitPolicy.GRANT,
                        timeoutNanos,
                        acquire::setTimeoutNanos,
                        () -> command(SemaphoreCommand.newBuilder().setAcquire(acquire)))
                .reading(
                        timedOut,
                        (reply, session) -> {
                            if (asked == null) {
                                took(session, permits);
                            } else {
                                held.took(asked, object.id(), session, permits, reply.getRevision());
                            }
                            return granted;
                        },
                        (unwanted, session) -> giveBack(session, permits));
    }

    private void took(Session session, long permits) {
        if (owned && permits > 0) {
            held.took(object.id(), session, permits);
        }
    }

    /** Returns permits that nobody waits for any more. */
    private void giveBack(Session grantedIn, int permits) {
        if (permits == 0) {
            return; // nothing was granted
        }
        if (owned) {
            held.gaveBack(object.id(), grantedIn, permits);
            executor.boundTo(grantedIn).executeInBackground(() -> releaseCommand(permits));
        } else {
            executor.executeInBackground(() -> releaseCommand(permits));
        }
    }

    void release(int permits) {
        CompletableFuture<Long> revision = new CompletableFuture<>();
        HeldPermits.Returning returning = returning(checked(permits), revision);
        if (returning.lost() < permits) {
            try {
                executorFor(returning).execute(releaseCommand(permits - returning.lost(), revision));
            } catch (Throwable e) {
                undo(returning, e);
                throw e;
            }
        }
        requireNoneLost(returning);
    }

    CompletableFuture<@Nullable Void> releaseAsync(int permits) {
        CompletableFuture<Long> revision = new CompletableFuture<>();
        HeldPermits.Returning returning = returning(checked(permits), revision);
        CompletableFuture<@Nullable Void> released;
        try {
            released = returning.lost() < permits
                    ? executorFor(returning).executeAsync(releaseCommand(permits - returning.lost(), revision))
                    : CompletableFuture.completedFuture(null);
        } catch (Throwable e) {
            undo(returning, e);
            throw e;
        }
        return released.whenComplete((nothing, error) -> {
            if (error != null) {
                undo(returning, error);
            } else {
                requireNoneLost(returning);
            }
        });
    }

    /**
     * Returns the executor for a release. The session that has acquired the permits must release them, because another
     * session would add new ones.
     */
    private CommandExecutor executorFor(HeldPermits.Returning returning) {
        return returning.current().keySet().stream()
                .findFirst()
                .map(executor::boundTo)
                .orElse(executor);
    }

    /**
     * Handles a failed release. If the session was lost, or only the callback was rejected, the permits were returned.
     */
    private void undo(HeldPermits.Returning refused, Throwable why) {
        if (!(why instanceof SessionLostException) && !(why instanceof CallbackRejectedException)) {
            held.undo(object.id(), refused);
        }
    }

    private HeldPermits.Returning returning(int permits, CompletableFuture<Long> revision) {
        return owned ? held.returning(object.id(), permits, revision) : HeldPermits.Returning.NOTHING;
    }

    private void requireNoneLost(HeldPermits.Returning returned) {
        if (returned.lost() > 0) {
            throw new LeaseLostException(
                    returned.lost() + " permit(s) of semaphore " + object + " were acquired in a session that was "
                            + "lost. The cluster has already returned them, and other clients may have acquired "
                            + "them. This call has not returned them again.");
        }
    }

    WaitCommand<Integer> drain() {
        SemaphoreCommand.Builder drain = SemaphoreCommand.newBuilder().setDrain(SemaphoreDrain.getDefaultInstance());
        return WaitCommand.of(WaitPolicy.GRANT, 0, never -> {}, () -> command(drain))
                .reading(
                        0,
                        (reply, session) -> {
                            int drained =
                                    (int) reply.getSemaphore().getDrained().getPermits();
                            took(session, drained);
                            return drained;
                        },
                        (drained, session) -> giveBack(session, drained));
    }

    private TypedCommand<@Nullable Void> releaseCommand(long permits) {
        return new TypedCommand<>(
                command(SemaphoreCommand.newBuilder()
                        .setRelease(SemaphoreRelease.newBuilder().setPermits(permits))),
                reply -> null);
    }

    private TypedCommand<@Nullable Void> releaseCommand(long permits, CompletableFuture<Long> revision) {
        return new TypedCommand<>(releaseCommand(permits).command(), reply -> {
            revision.complete(reply.getRevision());
            return null;
        });
    }

    private Command.Builder command(SemaphoreCommand.Builder semaphore) {
        return Command.newBuilder().setSemaphore(semaphore.setObject(object.id()));
    }

    private static int checked(int permits) {
        if (permits < 1) {
            throw new IllegalArgumentException("permits must be positive: " + permits);
        }
        return permits;
    }
}
