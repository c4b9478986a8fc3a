// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.lock;

import io.holdfast.client.errors.CallbackRejectedException;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.internal.command.WaitCommand;
import io.holdfast.client.internal.concurrent.CallFuture;
import io.holdfast.client.internal.concurrent.Timeouts;
import io.holdfast.client.internal.object.ObjectOpener;
import io.holdfast.client.internal.object.RemoteObject;
import io.holdfast.client.lock.ConditionInfo;
import io.holdfast.client.lock.SharedCondition;
import io.holdfast.client.lock.SharedMutex;
import io.holdfast.protocol.v1.ConditionParameters;
import io.holdfast.protocol.v1.ConditionWoken.How;
import io.holdfast.protocol.v1.Parameters;
import java.time.Duration;
import java.util.Date;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A condition of a lock. */
@SuppressWarnings("WaitNotInLoop") // callers use these methods in a loop, and there are no spurious wake-ups
public final class RemoteCondition extends RemoteObject<ConditionInfo> implements SharedCondition {
    private final SharedMutex lock;
    private final LockRequests requests;

    RemoteCondition(ObjectRef object, SharedMutex lock, LockRequests requests) {
        super(object, requests.executor(), ConditionKind.KIND);
        this.lock = lock;
        this.requests = requests;
    }

    static SharedCondition open(ObjectOpener opener, SharedMutex lock, LockRequests requests) {
        Parameters.Builder parameters = Parameters.newBuilder()
                .setCondition(ConditionParameters.newBuilder().setLock(lock.id()));
        return new RemoteCondition(opener.open(parameters), lock, requests);
    }

    @Override
    public SharedMutex lock() {
        return lock;
    }

    // ---- waits ---------------------------------------------------------------------------------------

    @Override
    public void await() throws InterruptedException {
        awaitEnd(WaitCommand.UNBOUNDED);
    }

    @Override
    public boolean await(long time, TimeUnit unit) throws InterruptedException {
        return awaitEnd(Timeouts.nanos(time, unit)) == How.NOTIFIED;
    }

    @Override
    public boolean await(Duration timeout) throws InterruptedException {
        return awaitEnd(Timeouts.nanos(timeout)) == How.NOTIFIED;
    }

    @Override
    public long awaitNanos(long nanosTimeout) throws InterruptedException {
        long begun = System.nanoTime();
        long nanos = Math.max(0, nanosTimeout);
        boolean signalled = awaitEnd(nanos) == How.NOTIFIED;
        long left = nanos - (System.nanoTime() - begun);
        return signalled ? left : Math.min(0, left);
    }

    @Override
    @SuppressWarnings("JavaUtilDate") // required by the JDK's interface
    public boolean awaitUntil(Date deadline) throws InterruptedException {
        long now = System.currentTimeMillis();
        return await(Math.max(now, deadline.getTime()) - now, TimeUnit.MILLISECONDS);
    }

    @Override
    public void awaitUninterruptibly() {
        ConditionAwait waiting = new ConditionAwait(lock, requests);
        var executor = waiting.executor();
        WaitCommand<How> wait = waiting.begin(id(), WaitCommand.UNBOUNDED, woken -> woken.getHow());
        try {
            executor.awaitUninterruptibly(wait);
        } catch (RuntimeException e) {
            throw waiting.failed(e);
        } catch (Error e) {
            waiting.broken(e);
            throw e;
        }
    }

    private How awaitEnd(long timeoutNanos) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        ConditionAwait waiting = new ConditionAwait(lock, requests);
        var executor = waiting.executor();
        WaitCommand<How> wait = waiting.begin(id(), timeoutNanos, woken -> woken.getHow());
        How how;
        try {
            how = executor.await(wait);
        } catch (InterruptedException e) { // before the wait was sent
            waiting.failed(new CancellationException());
            throw e;
        } catch (RuntimeException e) {
            throw waiting.failed(e);
        } catch (Error e) {
            waiting.broken(e);
            throw e;
        }
        if (how == How.CANCELLED) {
            Thread.interrupted(); // clear the status, because the exception reports the interrupt
            throw new InterruptedException();
        }
        return how;
    }

    @Override
    public void awaitPredicate(BooleanSupplier predicate) throws InterruptedException {
        while (!predicate.getAsBoolean()) {
            await();
        }
    }

    @Override
    public boolean awaitPredicate(BooleanSupplier predicate, Duration timeout) throws InterruptedException {
        return awaitResult(() -> predicate.getAsBoolean() ? Boolean.TRUE : null, timeout) != null;
    }

    @Override
    public <T> @Nullable T awaitResult(Supplier<? extends @Nullable T> supplier, Duration timeout)
            throws InterruptedException {
        long begun = System.nanoTime();
        long nanos = Timeouts.nanos(timeout);
        @Nullable T found = supplier.get();
        for (long left = nanos; found == null && left > 0; left = nanos - (System.nanoTime() - begun)) {
            awaitEnd(left);
            found = supplier.get();
        }
        return found;
    }

    @Override
    public CompletableFuture<@Nullable Void> awaitAsync() {
        return awaitAsync(WaitCommand.UNBOUNDED, how -> null);
    }

    @Override
    public CompletableFuture<Boolean> awaitAsync(Duration timeout) {
        return awaitAsync(Timeouts.nanos(timeout), how -> how == How.NOTIFIED);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the tasks do not throw
    private <T extends @Nullable Object> CompletableFuture<T> awaitAsync(long timeoutNanos, Function<How, T> reader) {
        ConditionAwait waiting = new ConditionAwait(lock, requests);
        CompletableFuture<T> woken;
        try {
            woken = waiting.executor()
                    .awaitAsync(waiting.begin(id(), timeoutNanos, reply -> reader.apply(reply.getHow())));
        } catch (IllegalMonitorStateException e) {
            return CompletableFuture.failedFuture(e);
        } catch (Error e) {
            waiting.broken(e);
            throw e;
        }
        CompletableFuture<T> result = new CallFuture<>();
        woken.whenComplete((value, error) -> complete(waiting, result, value, error));
        result.whenComplete((value, error) -> {
            if (!woken.isDone()) {
                waiting.giveBack();
                woken.cancel(false);
            }
        });
        return result;
    }

    private static <T extends @Nullable Object> void complete(
            ConditionAwait waiting, CompletableFuture<T> result, T value, @Nullable Throwable error) {
        if (error == null) {
            if (!result.complete(value)) {
                waiting.giveBack();
            }
        } else if (error instanceof RuntimeException e
                && !(e instanceof CancellationException)
                && !(e instanceof CallbackRejectedException)) {
            CompletableFuture<Void> _ = waiting.failedAsync(e).thenAccept(failure -> {
                if (!result.completeExceptionally(failure)) {
                    waiting.giveBack();
                }
            });
        } else {
            result.completeExceptionally(error);
        }
    }

    // ---- signals -------------------------------------------------------------------------------------

    @Override
    public void signal() {
        signal(1);
    }

    @Override
    public void signalAll() {
        signalling().all();
    }

    @Override
    public CompletableFuture<@Nullable Void> signalAllAsync() {
        return signalAsync(ConditionSignal::allAsync);
    }

    @Override
    public int signal(int count) {
        requireNotNegative(count);
        return signalling().first(count);
    }

    @Override
    public CompletableFuture<Integer> signalAsync(int count) {
        requireNotNegative(count);
        return signalAsync(signalling -> signalling.firstAsync(count));
    }

    private static void requireNotNegative(int count) {
        if (count < 0) {
            throw new IllegalArgumentException("count is negative: " + count);
        }
    }

    private ConditionSignal signalling() {
        return ConditionSignal.of(new ConditionCaller(requests), id());
    }

    private <T extends @Nullable Object> CompletableFuture<T> signalAsync(
            Function<ConditionSignal, CompletableFuture<T>> call) {
        ConditionSignal signalling;
        try {
            signalling = signalling();
        } catch (IllegalMonitorStateException e) {
            return CompletableFuture.failedFuture(e);
        }
        return call.apply(signalling);
    }

    // ---- state ---------------------------------------------------------------------------------------

    @Override
    public boolean hasWaiters() {
        return getWaitQueueLength() > 0;
    }

    @Override
    public int getWaitQueueLength() {
        return (int) inspect().waiters().total();
    }

    @Override
    public String toString() {
        return "SharedCondition[" + object + " of " + lock + "]";
    }
}
