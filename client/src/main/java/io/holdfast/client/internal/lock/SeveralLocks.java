// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.lock;

import io.holdfast.client.errors.WouldWaitException;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.WaitCommand;
import io.holdfast.client.internal.concurrent.CallFuture;
import io.holdfast.client.internal.transaction.RemoteTransaction;
import io.holdfast.client.lock.LockGroup;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.SharedMutex;
import io.holdfast.client.step.Step;
import io.holdfast.client.transaction.TransactionResult;
import io.holdfast.protocol.Limits;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** One call that acquires several locks. */
public final class SeveralLocks {
    /**
     * The order in which all clients wait, so that they form no cycle. It must stay the same in all releases. It uses
     * ids, because not each lock has a name. A write lock precedes its read lock, because a reader cannot upgrade.
     */
    private static final Comparator<RemoteMutex> ORDER = Comparator.<RemoteMutex>comparingLong(RemoteMutex::id)
            .thenComparing(lock -> lock.requests().key())
            .thenComparing(lock -> lock.requests().heldLocks().areShared());

    private final CommandExecutor executor;
    private final List<RemoteMutex> locks;

    /** Checks and orders the locks. Of two views of one lock, the first counts. */
    public SeveralLocks(CommandExecutor executor, Collection<? extends SharedMutex> locks) {
        this.executor = executor;
        this.locks = locks.stream()
                .map(lock -> own(lock, executor))
                .distinct()
                .sorted(ORDER)
                .toList();
    }

    @SuppressWarnings("ReferenceEquality") // each client has one context
    private static RemoteMutex own(SharedMutex lock, CommandExecutor executor) {
        if (Objects.requireNonNull(lock, "lock") instanceof RemoteMutex remote
                && remote.requests().executor().client() == executor.client()) {
            return remote;
        }
        throw new IllegalArgumentException(lock + " does not belong to this client. Open all locks with one client.");
    }

    /** Acquires all locks with one transaction. Returns null if one of them is not free. */
    public @Nullable LockGroup tryLock() {
        List<Step<LockHandle>> steps = steps();
        try {
            return group(steps, new RemoteTransaction(executor).then(steps).commit());
        } catch (WouldWaitException e) {
            return null;
        }
    }

    /** Acquires the locks like {@link #tryLock}, without blocking. */
    @SuppressWarnings("FutureReturnValueIgnored") // the tasks do not throw
    public CompletableFuture<@Nullable LockGroup> tryLockAsync() {
        List<Step<LockHandle>> steps = steps();
        CompletableFuture<@Nullable LockGroup> result = new CallFuture<>();
        CompletableFuture<TransactionResult> commit =
                new RemoteTransaction(executor).then(steps).commitAsync();
        result.whenComplete((group, error) -> commit.cancel(false));
        commit.whenComplete((done, error) -> {
            if (error == null) {
                RemoteLockGroup group = group(steps, done);
                if (!result.complete(group)) {
                    group.giveBack();
                }
            } else if (error instanceof WouldWaitException) {
                result.complete(null);
            } else {
                result.completeExceptionally(error);
            }
        });
        return result;
    }

    private List<Step<LockHandle>> steps() {
        if (locks.size() > Limits.TRANSACTION_STEPS) {
            throw new IllegalArgumentException("tryLockAll takes at most " + Limits.TRANSACTION_STEPS + " locks, not "
                    + locks.size() + " (transaction-steps). Use lockAll.");
        }
        return locks.stream().map(lock -> lock.step().acquire()).toList();
    }

    private static RemoteLockGroup group(List<Step<LockHandle>> steps, TransactionResult result) {
        return new RemoteLockGroup(steps.stream().map(result::get).toList());
    }

    /** Waits for one lock after the other. After an exception, the caller holds none of them. */
    public LockGroup lock() throws InterruptedException {
        List<LockHandle> held = new ArrayList<>(locks.size());
        try {
            for (RemoteMutex lock : locks) {
                held.add(lock.acquire());
            }
            return new RemoteLockGroup(held).requireNoneLost();
        } catch (Throwable e) {
            RemoteLockGroup unwanted = new RemoteLockGroup(held);
            try {
                unwanted.release();
            } catch (RuntimeException notReleased) {
                unwanted.giveBack(); // repeats a release after a transient refusal
                e.addSuppressed(notReleased);
            }
            throw e;
        }
    }

    /** Acquires the locks like {@link #lock}, without blocking. */
    public CompletableFuture<LockGroup> lockAsync() {
        Chain chain = new Chain();
        chain.proceed();
        return chain.result;
    }

    /** Sends each acquire when the one before it is granted. Only one thread at a time continues it. */
    private final class Chain {
        final CompletableFuture<LockGroup> result = new CallFuture<>();
        private final List<LockHandle> held = new ArrayList<>(locks.size());

        /** The owners are those of the calling thread, although other threads send the acquires. */
        private final List<LockRequests> requests =
                locks.stream().map(lock -> lock.requests().ownedByCaller()).toList();

        void proceed() {
            try {
                if (held.size() < locks.size() && !result.isDone()) {
                    acquire(held.size());
                    return;
                }
                RemoteLockGroup group = new RemoteLockGroup(held).requireNoneLost();
                if (!result.complete(group)) {
                    group.giveBack();
                }
            } catch (Throwable e) {
                fail(e);
            }
        }

        @SuppressWarnings("FutureReturnValueIgnored") // the tasks do not throw
        private void acquire(int index) {
            CompletableFuture<@Nullable LockHandle> next =
                    requests.get(index).acquireAsync(locks.get(index), WaitCommand.UNBOUNDED);
            result.whenComplete((group, error) -> next.cancel(false));
            next.whenComplete((handle, error) -> {
                if (error == null) {
                    held.add(LockRequests.granted(handle));
                    proceed();
                } else {
                    fail(error);
                }
            });
        }

        private void fail(Throwable error) {
            try {
                new RemoteLockGroup(held).giveBack();
            } finally {
                result.completeExceptionally(error);
            }
        }
    }
}
