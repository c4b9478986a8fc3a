// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.lock;

import io.holdfast.client.errors.ClientClosedException;
import io.holdfast.client.errors.ObjectDeletedException;
import io.holdfast.client.errors.PermissionDeniedException;
import io.holdfast.client.errors.ServerFaultException;
import io.holdfast.client.errors.SessionLostException;
import io.holdfast.client.internal.command.WaitCommand;
import io.holdfast.client.internal.command.WaitPolicy;
import io.holdfast.client.internal.session.Completion;
import io.holdfast.client.internal.session.Session;
import io.holdfast.client.lock.SharedMutex;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.ConditionWait;
import io.holdfast.protocol.v1.ConditionWoken;
import io.holdfast.protocol.v1.LockAcquired;
import io.holdfast.protocol.v1.Reply;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One wait for a condition. The owner loses the lock during the wait, and gets it back with a new token.
 *
 * <p>The reply to the wait grants the lock. So the client does not cancel the wait by itself: it could not know whether
 * it holds the lock.
 *
 * <p>The wait can be sent behind an acquire or another wait whose grant has not arrived. It then takes that grant from
 * {@link OpenReleases}, whose monitor guards all changes of its state.
 */
final class ConditionAwait extends ConditionCaller implements OpenReleases.Release {
    private final SharedMutex facade;
    private final OpenReleases open;

    /** The handles of holds that the wait has got back, and that no acquire has returned. */
    private final Deque<RemoteLockHandle> unclaimed = new ArrayDeque<>(0);

    private final long begun = System.nanoTime();
    private long position;
    private boolean isOpen;
    /** True if the command names no token, and its outcome has not arrived, so that it may have released any grant. */
    private boolean takesGrants;
    /** A grant of a lock without an owner that came either before the wait, or because of it. */
    private volatile @Nullable LockHold doubtful;

    private boolean isOver;
    private boolean isAbandoned;

    ConditionAwait(SharedMutex facade, LockRequests lock) {
        super(lock);
        this.facade = facade;
        this.open = lock.heldLocks().openReleases();
    }

    /** Returns the command to wait. From now on, the lock does not count as held. */
    <T extends @Nullable Object> WaitCommand<T> begin(
            long condition, long timeoutNanos, Function<ConditionWoken, T> reader) {
        ConditionWait.Builder wait = ConditionWait.newBuilder();
        WaitCommand<Boolean> command = WaitCommand.of(
                WaitPolicy.TURN,
                timeoutNanos,
                wait::setTimeoutNanos,
                () -> Command.newBuilder().setCondition(command(condition).setWait(wait)));
        synchronized (open) {
            LockHold known = holding;
            takesGrants = known == null || !known.isOwned();
            isOpen = takesGrants || lock.isReentrant();
            position = isOpen ? open.add(lock.keyOf(owner), this) : open.position();
            LockHold held = known != null ? known : lock.followingWait(); // a grant may have arrived meanwhile
            if (held != null) {
                suspend(held);
            }
        }
        return command.reading(
                        reader.apply(ConditionWoken.getDefaultInstance()), // not used: the reply reports a timeout
                        (reply, session) -> reader.apply(reply.getCondition().getWoken()),
                        (woken, session) -> giveBack())
                .recordedBy(this::record);
    }

    private void suspend(LockHold held) {
        if (held != holding) {
            token = held.token();
        }
        held.beginWait();
        lock.heldLocks().remove(held);
        holding = held;
        if (isAbandoned) {
            releaseHandles();
        }
    }

    @Override
    public boolean takes(LockHold granted, boolean isImmediate) {
        if (!takesGrants) {
            return false;
        }
        takeDoubtful();
        LockHold held = holding;
        if (held == null && !granted.isOwned() && !isImmediate) {
            doubt(granted);
            return true;
        }
        if (held != null && isImmediate && granted.token() > token) {
            lock.heldLocks().replaced(held);
        } else if (held != null && granted.isOwned() && granted.token() < token) {
            keepLock(); // a reconnect has reversed the two grants
        } else if (held != null) {
            return false;
        }
        suspend(granted);
        return true;
    }

    /**
     * Asks the cluster whether the wait has released a grant. Without an owner, it may have released the grant of
     * another client instead, which the earlier command waited for.
     */
    private void doubt(LockHold granted) {
        doubtful = granted;
        CompletableFuture<?> _ = lock.executor()
                .queryAsync(lock.isCurrent(granted.token()))
                .thenAccept(isCurrent -> {
                    synchronized (open) {
                        if (doubtful == granted && isCurrent) {
                            takesGrants = false;
                            offerToLaterCommands(granted);
                        } else if (doubtful == granted) {
                            takeDoubtful();
                        }
                    }
                });
    }

    /** Handles the end of the doubtful grant. The wait has released it, unless another call of this client has. */
    private void takeDoubtful() {
        LockHold ended = doubtful;
        doubtful = null;
        if (ended != null && ended.isKept() && isOver) {
            lock.heldLocks().replaced(ended);
        } else if (ended != null && ended.isKept()) {
            suspend(ended);
        }
    }

    private void offerToLaterCommands(@Nullable LockHold held) {
        if (held != null && held.isKept()) {
            open.offer(lock.keyOf(owner), position, held, false);
        }
    }

    @Override
    public @Nullable RemoteLockHandle join(LockAcquired acquired) {
        LockHold held = holding;
        long granted = acquired.getToken();
        if (held == null || (token == LockRequests.ANY_GRANT ? granted > held.token() : granted != token)) {
            return null;
        }
        RemoteLockHandle handle = unclaimed.poll();
        if (handle == null) {
            handle = held.handleFor(facade, 0, lock);
        }
        handle.requestedAt(acquired.getTicket());
        if (isAbandoned) {
            handle.giveBack();
        }
        return handle;
    }

    private void record(Completion completion, Session session) {
        synchronized (open) {
            if (completion.isWithdrawn() && isAbandoned) {
                close(true); // the caller also gives up a grant that is on its way
                return;
            }
            try {
                completion.reply();
            } catch (RuntimeException e) {
                recordFailure(e);
                return;
            }
            woken(completion.reply(), session);
        }
    }

    private void woken(Reply reply, Session session) {
        ConditionWoken woken = reply.getCondition().getWoken();
        takeDoubtful();
        isOver = true;
        takesGrants = false;
        LockHold held = holding;
        if (held == null) {
            held = lock.held(owner, woken.getToken(), session);
            holding = held;
        } else {
            held.resume(woken.getToken());
            lock.heldLocks().add(held);
        }
        if (woken.hasLease()) {
            held.lease().granted(reply.getRevision(), woken.getLease(), begun, System.nanoTime());
        }
        for (int holds = held.holds(); holds < woken.getHoldCount(); holds++) {
            unclaimed.add(held.handleFor(facade, 0, lock));
        }
        offerToLaterCommands(held);
        close(!unclaimed.isEmpty());
        if (isAbandoned) {
            releaseHandles();
        }
    }

    /** Applies what the failure says about the lock, unless the end of the wait is already recorded. */
    private void recordFailure(Throwable e) {
        synchronized (open) {
            if (isOver) {
                return;
            }
            isOver = true;
            takesGrants = false;
            close(false);
            if (isAbandoned || leavesLockUnknown(e)) {
                return;
            }
            boolean isLost = (e instanceof PermissionDeniedException denied && denied.hasWaited())
                    || e instanceof SessionLostException
                    || e instanceof ClientClosedException
                    || (e instanceof IllegalMonitorStateException && knewHold); // otherwise it came before the grant
            if (!isLost) {
                offerToLaterCommands(doubtful);
                doubtful = null;
            }
            settle(!isLost, e);
        }
    }

    private void close(boolean expectsGrants) {
        if (isOpen && expectsGrants) {
            lock.closeLater(lock.keyOf(owner), position);
        } else if (isOpen) {
            open.remove(lock.keyOf(owner), position);
        }
        isOpen = false;
    }

    /**
     * Releases the lock and its handles, because nobody waits for it any more. If the wait was not sent, the lock is
     * still held, and is released now. Otherwise the cluster refuses that, and the lock is released when it is granted.
     */
    void giveBack() {
        synchronized (open) {
            if (!isAbandoned) {
                isAbandoned = true;
                releaseHandles();
            }
        }
    }

    private void releaseHandles() {
        LockHold held = holding;
        if (held != null) {
            held.handles().forEach(RemoteLockHandle::giveBack);
            lock.heldLocks().remove(held); // a failed wait may have added it without handles
        }
    }

    /** Handles the failure of a wait, and may ask the cluster for that. Returns the exception for the caller. */
    RuntimeException failed(RuntimeException e) {
        recordFailure(e);
        if (!leavesLockUnknown(e)) {
            return knewHold ? refused(e) : e;
        }
        try {
            settle(lock.executor().query(lock.isCurrent(token)), e);
        } catch (RuntimeException unanswered) {
            giveUp(e);
        }
        return e;
    }

    /** Handles the failure of a wait like {@link #failed}, without blocking. */
    CompletableFuture<RuntimeException> failedAsync(RuntimeException e) {
        recordFailure(e);
        if (!leavesLockUnknown(e)) {
            return CompletableFuture.completedFuture(knewHold ? refused(e) : e);
        }
        return lock.executor().queryAsync(lock.isCurrent(token)).handle((isCurrent, unanswered) -> {
            if (unanswered == null) {
                settle(isCurrent, e);
            } else {
                giveUp(e);
            }
            return e;
        });
    }

    /**
     * Handles an error in the caller's thread. A stack overflow is provoked before the wait is sent. After any other
     * error, the wait may have released the lock.
     */
    void broken(Error e) {
        if (e instanceof StackOverflowError) {
            recordFailure(e);
            return;
        }
        synchronized (open) {
            isAbandoned = true;
            giveUp(e);
            close(true);
        }
    }

    /** Returns whether the cluster reports this failure both before and after a wait has released the lock. */
    private boolean leavesLockUnknown(Throwable e) {
        return (holding != null || doubtful != null)
                && (e instanceof ObjectDeletedException || e instanceof ServerFaultException);
    }

    private void settle(boolean isHeld, Throwable failure) {
        LockHold held = holding;
        if (isHeld) {
            keepLock();
        } else if (held != null) {
            held.lose(token, "A wait for a condition has failed: " + failure.getMessage());
            lock.heldLocks().add(held); // so that unlock() reports the loss
        }
    }

    /** Ends a hold whose state the cluster does not report. The release has no effect if the wait has begun. */
    private void giveUp(Throwable failure) {
        settle(false, failure);
        LockHold held = holding;
        if (held != null) {
            held.handles().forEach(hold -> lock.releaseInBackground(held)); // the handles stay, to report the loss
        }
    }

    /** Marks the lock as held again, because the wait did not begin. */
    private void keepLock() {
        synchronized (open) {
            LockHold held = holding;
            if (held != null && held.holds() > 0) {
                held.resume();
                lock.heldLocks().add(held);
                offerToLaterCommands(held);
            }
        }
    }
}
