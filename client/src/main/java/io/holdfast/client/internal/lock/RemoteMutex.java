// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.lock;

import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.internal.command.WaitCommand;
import io.holdfast.client.internal.concurrent.Timeouts;
import io.holdfast.client.internal.object.ObjectOpener;
import io.holdfast.client.internal.object.RemoteObject;
import io.holdfast.client.internal.transaction.RemoteStep;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.LockInfo;
import io.holdfast.client.lock.LockSteps;
import io.holdfast.client.lock.SharedCondition;
import io.holdfast.client.lock.SharedMutex;
import io.holdfast.client.lock.SharedRLock;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import org.jspecify.annotations.Nullable;

/** A lock of the cluster. */
public abstract sealed class RemoteMutex extends RemoteObject<LockInfo> implements SharedMutex
        permits RemoteLock, RemoteRLock {
    private final LockRequests requests;

    RemoteMutex(LockRequests requests) {
        super(requests.object(), requests.executor(), LockKind.KIND);
        this.requests = requests;
    }

    LockRequests requests() {
        return requests;
    }

    // ---- handles -------------------------------------------------------------------------------------

    @Override
    public LockHandle acquire() throws InterruptedException {
        return LockRequests.granted(executor.await(requests.acquire(this, WaitCommand.UNBOUNDED)));
    }

    @Override
    public @Nullable LockHandle tryAcquire(Duration timeout) throws InterruptedException {
        return executor.await(requests.acquire(this, Timeouts.nanos(timeout)));
    }

    @Override
    @SuppressWarnings("NullAway") // null stands for a timeout, which a wait without a time limit does not have
    public CompletableFuture<LockHandle> acquireAsync() {
        return requests.acquireAsync(this, WaitCommand.UNBOUNDED);
    }

    @Override
    public CompletableFuture<@Nullable LockHandle> tryAcquireAsync(Duration timeout) {
        return requests.acquireAsync(this, Timeouts.nanos(timeout));
    }

    @Override
    @SuppressWarnings("NullAway") // null stands for a timeout, which refuses the transaction
    public LockSteps step() {
        return () -> RemoteStep.<LockHandle>acquiring(executor, () -> requests.acquire(this, 0));
    }

    // ---- java.util.concurrent.locks.Lock -------------------------------------------------------------

    @Override
    public void lock() {
        LockRequests.granted(executor.awaitUninterruptibly(requests.acquire(this, WaitCommand.UNBOUNDED)));
    }

    @Override
    public void lockInterruptibly() throws InterruptedException {
        acquire();
    }

    @Override
    public boolean tryLock() {
        return executor.awaitUninterruptibly(requests.acquire(this, 0)) != null;
    }

    @Override
    public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
        return executor.await(requests.acquire(this, Timeouts.nanos(time, unit))) != null;
    }

    @Override
    public void unlock() {
        requests.unlock();
    }

    @Override
    public void extendLease(Duration lease) {
        requests.extendLease(lease);
    }

    // ---- conditions ----------------------------------------------------------------------------------

    @Override
    public SharedCondition newCondition() {
        return RemoteCondition.open(new ObjectOpener(executor, null), this, requests);
    }

    @Override
    public SharedCondition condition(String name) {
        return RemoteCondition.open(new ObjectOpener(executor, name), this, requests);
    }

    /** Returns the condition of this lock that a reference refers to. */
    SharedCondition condition(ObjectRef condition) {
        return new RemoteCondition(condition, this, requests);
    }

    // ---- state ---------------------------------------------------------------------------------------

    @Override
    public LockInfo inspect() {
        return executor.query(requests.inspection());
    }

    @Override
    public boolean isLocked() {
        return inspect().held();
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
    public boolean hasWaiters(Condition condition) {
        return getWaitQueueLength(condition) > 0;
    }

    @Override
    public int getWaitQueueLength(Condition condition) {
        if (Objects.requireNonNull(condition, "condition") instanceof SharedCondition own
                && own.lock().equals(this)) {
            return own.getWaitQueueLength();
        }
        throw new IllegalArgumentException(condition + " is not a condition of " + this + ".");
    }

    @Override
    public boolean forceRelease() {
        return requests.forceRelease();
    }

    @Override
    public String toString() {
        return (this instanceof SharedRLock ? "SharedRLock[" : "SharedLock[") + object + "]";
    }
}
