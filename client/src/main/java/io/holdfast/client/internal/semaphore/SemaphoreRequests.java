// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.semaphore;

import io.holdfast.client.errors.LeaseLostException;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.internal.command.Recorder;
import io.holdfast.client.internal.command.TypedCommand;
import io.holdfast.client.internal.command.WaitCommand;
import io.holdfast.client.internal.command.WaitPolicy;
import io.holdfast.client.internal.concurrent.Owner;
import io.holdfast.client.internal.session.Completion;
import io.holdfast.client.internal.session.Session;
import io.holdfast.client.internal.transaction.RemoteStep;
import io.holdfast.client.step.Step;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.SemaphoreAcquire;
import io.holdfast.protocol.v1.SemaphoreCommand;
import io.holdfast.protocol.v1.SemaphoreDrain;
import io.holdfast.protocol.v1.SemaphoreRelease;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Creates the commands of a semaphore, and records what this client holds. */
record SemaphoreRequests(ObjectRef object, boolean owned, CommandExecutor executor, HeldPermits held) {

    WaitCommand<@Nullable Void> acquire(int permits) {
        return acquire(permits, WaitCommand.UNBOUNDED, null, null);
    }

    WaitCommand<Boolean> tryAcquire(int permits, long timeoutNanos) {
        return acquire(permits, timeoutNanos, true, false);
    }

    private <T extends @Nullable Object> WaitCommand<T> acquire(int permits, long timeoutNanos, T granted, T timedOut) {
        SemaphoreAcquire.Builder acquire =
                SemaphoreAcquire.newBuilder().setPermits(checked(permits)).setOwnerTag(Owner.currentTag());
        return WaitCommand.of(
                        WaitPolicy.GRANT,
                        timeoutNanos,
                        acquire::setTimeoutNanos,
                        () -> command(SemaphoreCommand.newBuilder().setAcquire(acquire)))
                .reading(timedOut, (reply, session) -> granted, (unwanted, session) -> giveBack(session, permits))
                .recordedBy((completion, session) -> took(completion, session, permits));
    }

    WaitCommand<Integer> drain() {
        SemaphoreCommand.Builder drain = SemaphoreCommand.newBuilder().setDrain(SemaphoreDrain.getDefaultInstance());
        return WaitCommand.of(WaitPolicy.GRANT, 0, never -> {}, () -> command(drain))
                .reading(0, (reply, session) -> drained(reply), (drained, session) -> giveBack(session, drained))
                .recordedBy((completion, session) ->
                        took(completion, session, completion.isGrant() ? drained(completion.reply()) : 0));
    }

    private static int drained(Reply reply) {
        return (int) reply.getSemaphore().getDrained().getPermits();
    }

    private void took(Completion completion, Session session, int permits) {
        if (owned && completion.isGrant()) {
            held.took(completion.reply().getRevision(), object.id(), session, permits);
        }
    }

    /** Returns permits that nobody waits for any more. */
    private void giveBack(Session grantedIn, int permits) {
        if (permits == 0) {
            return; // nothing was granted
        }
        if (owned) {
            held.gaveBack(object.id(), grantedIn, permits);
            executor.boundTo(grantedIn).executeInBackground(() -> releaseCommand(permits, null));
        } else {
            executor.executeInBackground(() -> releaseCommand(permits, null));
        }
    }

    void release(int permits) {
        HeldPermits.Release release = held.release(object.id(), checked(permits));
        send(release, CommandExecutor::execute, null);
        requireNoneLost(release);
    }

    CompletableFuture<@Nullable Void> releaseAsync(int permits) {
        HeldPermits.Release release = held.release(object.id(), checked(permits));
        CompletableFuture<@Nullable Void> nothingToSend = CompletableFuture.completedFuture(null);
        return send(release, CommandExecutor::executeAsync, nothingToSend).whenComplete((nothing, error) -> {
            if (error == null) {
                requireNoneLost(release);
            }
        });
    }

    private <T extends @Nullable Object> T send(
            HeldPermits.Release release,
            BiFunction<CommandExecutor, TypedCommand<@Nullable Void>, T> call,
            T ifAllAreLost) {
        if (release.sent() == 0) {
            release.end(true);
            return ifAllAreLost;
        }
        try {
            Session session = release.session();
            return call.apply(
                    session == null ? executor : executor.boundTo(session),
                    releaseCommand(release.sent(), owned ? release : null));
        } catch (Throwable e) {
            release.end(false); // the command may not have been submitted
            throw e;
        }
    }

    Step<@Nullable Void> acquireStep(int permits) {
        int wanted = checked(permits);
        return RemoteStep.<@Nullable Void>acquiring(
                executor, () -> this.<@Nullable Void>acquire(wanted, 0, null, null));
    }

    Step<@Nullable Void> releaseStep(int permits) {
        int returned = checked(permits);
        return RemoteStep.releasing(executor.client(), null, () -> {
            HeldPermits.Release release = held.release(object.id(), returned);
            if (release.lost() > 0) {
                release.end(false); // the single call must still find them
                requireNoneLost(release);
            }
            Session session = release.session();
            return new RemoteStep.Release(
                    session == null ? executor : executor.boundTo(session),
                    releaseCommand(returned, owned ? release : null));
        });
    }

    private void requireNoneLost(HeldPermits.Release release) {
        if (release.lost() > 0) {
            throw new LeaseLostException(
                    release.lost() + " permit(s) of semaphore " + object + " were acquired in a session that was "
                            + "lost. The cluster has already returned them, and other clients may have acquired "
                            + "them. This call has not returned them again.");
        }
    }

    private TypedCommand<@Nullable Void> releaseCommand(long permits, @Nullable Recorder recorder) {
        return new TypedCommand<>(
                command(SemaphoreCommand.newBuilder()
                        .setRelease(SemaphoreRelease.newBuilder().setPermits(permits))),
                reply -> null,
                recorder);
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
