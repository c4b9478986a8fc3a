// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.ratelimiter;

import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.internal.command.TypedCommand;
import io.holdfast.client.internal.concurrent.Timeouts;
import io.holdfast.client.internal.object.ObjectOpener;
import io.holdfast.client.internal.object.RemoteObject;
import io.holdfast.client.internal.transaction.RemoteStep;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.object.Guard;
import io.holdfast.client.ratelimiter.Rate;
import io.holdfast.client.ratelimiter.RateLimiterInfo;
import io.holdfast.client.ratelimiter.RateLimiterSteps;
import io.holdfast.client.ratelimiter.Reservation;
import io.holdfast.client.ratelimiter.SharedRateLimiter;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.RateLimiterCommand;
import io.holdfast.protocol.v1.RateLimiterParameters;
import io.holdfast.protocol.v1.RateLimiterReply;
import io.holdfast.protocol.v1.RateLimiterReserve;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A rate limiter of the cluster, with the key that its commands name. */
public final class RemoteRateLimiter extends RemoteObject<RateLimiterInfo> implements SharedRateLimiter {
    private final String key;

    RemoteRateLimiter(ObjectRef object, String key, CommandExecutor executor) {
        super(object, executor, RateLimiterKind.KIND);
        this.key = key;
    }

    /** Opens or creates a rate limiter. */
    public static SharedRateLimiter open(ObjectOpener opener, Rate rate) {
        Parameters.Builder parameters = Parameters.newBuilder().setRateLimiter(parameters(rate));
        return new RemoteRateLimiter(opener.open(parameters), "", opener.executor());
    }

    private static RateLimiterParameters.Builder parameters(Rate rate) {
        return RateLimiterParameters.newBuilder()
                .setPermits(rate.permits())
                .setPeriodNanos(Timeouts.nanos(rate.period()))
                .setBurst(rate.burst());
    }

    @Override
    public void setRate(Rate rate) {
        executor.execute(change(rate));
    }

    @Override
    public CompletableFuture<@Nullable Void> setRateAsync(Rate rate) {
        return executor.executeAsync(change(rate));
    }

    private TypedCommand<@Nullable Void> change(Rate rate) {
        return new TypedCommand<@Nullable Void>(
                Command.newBuilder()
                        .setRateLimiter(
                                RateLimiterCommand.newBuilder().setObject(id()).setSetRate(parameters(rate))),
                reply -> null);
    }

    @Override
    public SharedRateLimiter forKey(String other) {
        return new RemoteRateLimiter(object, Objects.requireNonNull(other, "key"), executor);
    }

    @Override
    public void acquire(int permits) throws InterruptedException {
        var _ = take(command(permits, null));
    }

    @Override
    public CompletableFuture<@Nullable Void> acquireAsync(int permits) {
        return executor.executeAsync(command(permits, null))
                .thenCompose(taken -> delays().<@Nullable Void>after(taken.delay(), null));
    }

    @Override
    public boolean tryAcquire(int permits, Duration timeout) throws InterruptedException {
        return take(command(permits, Objects.requireNonNull(timeout, "timeout")));
    }

    @Override
    public CompletableFuture<Boolean> tryAcquireAsync(int permits, Duration timeout) {
        return reserveAsync(permits, timeout)
                .thenCompose(
                        taken -> delays().after(taken.reserved() ? taken.delay() : Duration.ZERO, taken.reserved()));
    }

    @Override
    public Reservation reserve(int permits, Duration maxDelay) {
        return executor.execute(command(permits, Objects.requireNonNull(maxDelay, "maxDelay")));
    }

    @Override
    public CompletableFuture<Reservation> reserveAsync(int permits, Duration maxDelay) {
        return executor.executeAsync(command(permits, Objects.requireNonNull(maxDelay, "maxDelay")));
    }

    private boolean take(TypedCommand<Reservation> command) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        Reservation taken = executor.execute(command);
        if (taken.reserved()) {
            delays().sleep(taken.delay());
        }
        return taken.reserved();
    }

    private Delays delays() {
        return Delays.of(executor.client());
    }

    private TypedCommand<Reservation> command(int permits, @Nullable Duration maxDelay) {
        if (permits < 1) {
            throw new IllegalArgumentException("The number of permits must be positive: " + permits);
        }
        RateLimiterReserve.Builder reserve =
                RateLimiterReserve.newBuilder().setKey(key).setPermits(permits);
        if (maxDelay != null) {
            reserve.setMaxDelayNanos(Timeouts.nanos(maxDelay));
        }
        return new TypedCommand<>(
                Command.newBuilder()
                        .setRateLimiter(
                                RateLimiterCommand.newBuilder().setObject(id()).setReserve(reserve)),
                reply -> reservation(reply.getRateLimiter()));
    }

    private static Reservation reservation(RateLimiterReply reply) {
        return new Reservation(reply.getReserved(), Duration.ofNanos(reply.getDelayNanos()), reply.getRemaining());
    }

    @Override
    public SharedRateLimiter guardedBy(LockHandle held) {
        return new RemoteRateLimiter(object, key, executor.guardedBy(held));
    }

    @Override
    public SharedRateLimiter guardedBy(Guard guard) {
        return new RemoteRateLimiter(object, key, executor.guarded(guard));
    }

    @Override
    public RateLimiterSteps step() {
        // With a maximum delay, missing permits would be a result, and would not undo the other steps.
        return permits -> RemoteStep.of(executor, command(permits, null)).withoutResult();
    }

    @Override
    public String toString() {
        return "SharedRateLimiter[" + object + (key.isEmpty() ? "" : ", key " + key) + "]";
    }
}
