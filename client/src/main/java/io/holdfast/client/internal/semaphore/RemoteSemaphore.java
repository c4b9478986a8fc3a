// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.semaphore;

import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.internal.concurrent.Timeouts;
import io.holdfast.client.internal.object.Inspections;
import io.holdfast.client.internal.object.ObjectOpener;
import io.holdfast.client.internal.object.RemoteObject;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.object.Guard;
import io.holdfast.client.semaphore.SemaphoreInfo;
import io.holdfast.client.semaphore.SemaphoreOptions;
import io.holdfast.client.semaphore.SemaphoreSteps;
import io.holdfast.client.semaphore.SharedSemaphore;
import io.holdfast.protocol.v1.Ownership;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.SemaphoreParameters;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A semaphore of the cluster. */
public final class RemoteSemaphore extends RemoteObject<SemaphoreInfo> implements SharedSemaphore {
    private final SemaphoreOptions options;
    private final SemaphoreRequests requests;

    RemoteSemaphore(ObjectRef object, SemaphoreOptions options, CommandExecutor executor) {
        super(object, executor, SemaphoreKind.KIND);
        this.options = options;
        this.requests = new SemaphoreRequests(
                object, options.owned(), executor, executor.client().state(HeldPermits.class, HeldPermits::new));
    }

    /**
     * Opens or creates a semaphore.
     *
     * @param permits the initial number of permits; not negative
     */
    public static SharedSemaphore open(ObjectOpener opener, int permits, SemaphoreOptions options) {
        if (permits < 0) {
            throw new IllegalArgumentException(
                    "The initial number of permits is negative: " + permits + ". Use 0 to " + Integer.MAX_VALUE + ".");
        }
        SemaphoreParameters.Builder semaphore = SemaphoreParameters.newBuilder()
                .setPermits(permits)
                .setBounded(options.bounded())
                .setOwnership(options.owned() ? Ownership.OWNERSHIP_SESSION : Ownership.OWNERSHIP_NONE);
        ObjectRef object = opener.open(Parameters.newBuilder().setSemaphore(semaphore));
        return new RemoteSemaphore(object, options, opener.executor());
    }

    @Override
    public SemaphoreOptions options() {
        return options;
    }

    // ---- taking -----------------------------------------------------------------------------------

    @Override
    public void acquire(int permits) throws InterruptedException {
        executor.await(requests.acquire(permits));
    }

    @Override
    public void acquireUninterruptibly(int permits) {
        executor.awaitUninterruptibly(requests.acquire(permits));
    }

    @Override
    public boolean tryAcquire(int permits) {
        return executor.awaitUninterruptibly(requests.tryAcquire(permits, 0));
    }

    @Override
    public boolean tryAcquire(int permits, long time, TimeUnit unit) throws InterruptedException {
        return executor.await(requests.tryAcquire(permits, Timeouts.nanos(time, unit)));
    }

    @Override
    public CompletableFuture<@Nullable Void> acquireAsync(int permits) {
        return executor.awaitAsync(requests.acquire(permits));
    }

    @Override
    public boolean tryAcquire(int permits, Duration timeout) throws InterruptedException {
        return executor.await(requests.tryAcquire(permits, Timeouts.nanos(timeout)));
    }

    @Override
    public CompletableFuture<Boolean> tryAcquireAsync(int permits, Duration timeout) {
        return executor.awaitAsync(requests.tryAcquire(permits, Timeouts.nanos(timeout)));
    }

    @Override
    public int drainPermits() {
        return executor.awaitUninterruptibly(requests.drain());
    }

    @Override
    public CompletableFuture<Integer> drainPermitsAsync() {
        return executor.awaitAsync(requests.drain());
    }

    // ---- returning --------------------------------------------------------------------------------

    @Override
    public void release(int permits) {
        requests.release(permits);
    }

    @Override
    public CompletableFuture<@Nullable Void> releaseAsync(int permits) {
        return requests.releaseAsync(permits);
    }

    // ---- looking ----------------------------------------------------------------------------------

    @Override
    public int availablePermits() {
        return inspect().available();
    }

    @Override
    public CompletableFuture<Integer> availablePermitsAsync() {
        return executor.queryAsync(Inspections.of(id(), SemaphoreKind.KIND)).thenApply(SemaphoreInfo::available);
    }

    @Override
    public boolean hasQueuedThreads() {
        return getQueueLength() > 0;
    }

    @Override
    public int getQueueLength() {
        return (int) inspect().waiters().total();
    }

    @Override
    public SharedSemaphore guardedBy(LockHandle held) {
        return new RemoteSemaphore(object, options, executor.guardedBy(held));
    }

    @Override
    public SharedSemaphore guardedBy(Guard guard) {
        return new RemoteSemaphore(object, options, executor.guarded(guard));
    }

    @Override
    public String toString() {
        return "SharedSemaphore[" + requests.object() + "]";
    }

    @Override
    public SemaphoreSteps step() {
        return new RemoteSemaphoreSteps(requests);
    }
}
