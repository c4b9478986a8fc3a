// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.lock;

import io.holdfast.client.internal.concurrent.Owner;
import io.holdfast.client.internal.session.Session;
import io.holdfast.client.internal.session.SessionState;
import io.holdfast.client.lock.SharedMutex;
import io.holdfast.client.object.Guard;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The hold of a lock by one owner. It contains the current token, and one handle for each reentrant acquisition. While
 * the owner waits for a condition, it does not hold the lock. Afterwards the lock has a new token, which all handles
 * and guards use.
 */
final class LockHold {
    private enum Phase {
        HELD,
        WAITING,
        LOST
    }

    private final HeldLocks.Key key;
    private final long guardedLock;
    private final boolean owned;
    private final boolean reentrant;
    private final Session session;
    private final Deque<RemoteLockHandle> handles = new ArrayDeque<>();
    private final HoldLease lease = new HoldLease();
    private volatile long token;
    private volatile Phase phase = Phase.HELD;
    private volatile @Nullable String loss;

    /** The thread or task that has acquired a lock that is not reentrant. */
    private volatile @Nullable Owner acquirer;

    /**
     * Creates the hold for a grant, without a handle.
     *
     * @param key the lock, and the tag of the owner
     * @param guardedLock the id that guards name
     * @param owned whether the lock is released when the session ends
     * @param session the session of the grant
     */
    LockHold(HeldLocks.Key key, long guardedLock, boolean owned, boolean reentrant, long token, Session session) {
        this.key = key;
        this.guardedLock = guardedLock;
        this.owned = owned;
        this.reentrant = reentrant;
        this.token = token;
        this.session = session;
    }

    HeldLocks.Key key() {
        return key;
    }

    long lockId() {
        return key.lock();
    }

    long owner() {
        return key.owner();
    }

    boolean isOwned() {
        return owned;
    }

    Session session() {
        return session;
    }

    long token() {
        return token;
    }

    Guard guard() {
        return new Guard(guardedLock, token);
    }

    HoldLease lease() {
        return lease;
    }

    /** Returns whether the owner waits for a condition, so that it does not hold the lock. */
    boolean isWaiting() {
        return phase == Phase.WAITING;
    }

    /** Returns why the lock was lost, as a sentence. */
    String loss() {
        String known = loss;
        return known != null ? known : "The session " + session.id() + " that held it was lost.";
    }

    /** Returns whether the lock was lost, with its session or in a wait for a condition. */
    boolean isLost() {
        return phase == Phase.LOST || (owned && session.state() == SessionState.LOST);
    }

    /** Returns whether the owner holds the lock, as far as this client knows. */
    boolean isHeld() {
        return isGranted() && !lease.isOver(System.nanoTime());
    }

    private boolean isGranted() {
        return phase == Phase.HELD && !isLost();
    }

    /**
     * Returns whether the hold has ended without a release, and the client may forget it. An {@code unlock} of a lock
     * that is not reentrant needs its hold: without it, the call would release the grant of another thread. So such a
     * hold stays as long as its thread or task runs.
     */
    boolean isForgettable(long now) {
        return (!isWaiting() && lease.isAbandoned(now) && (reentrant || hasAcquirerEnded()))
                || (!key.part().isEmpty() && isLost());
    }

    void acquiredBy(Owner caller) {
        acquirer = caller;
    }

    private boolean hasAcquirerEnded() {
        Owner known = acquirer;
        return known != null && known.hasEnded();
    }

    /** Returns whether the owner may hold the lock, and has not begun to release its last hold. */
    synchronized boolean isKept() {
        return isGranted() && handles.stream().anyMatch(RemoteLockHandle::isUnreleased);
    }

    synchronized RemoteLockHandle handleFor(SharedMutex facade, long ticket, LockRequests requests) {
        RemoteLockHandle handle = new RemoteLockHandle(facade, this, ticket, requests);
        handles.push(handle);
        return handle;
    }

    /** Removes a released handle. Returns whether it was the last one. */
    synchronized boolean forget(RemoteLockHandle released) {
        handles.remove(released);
        return handles.isEmpty();
    }

    synchronized int holds() {
        return handles.size();
    }

    synchronized List<RemoteLockHandle> handles() {
        return List.copyOf(handles);
    }

    /** Returns the handle that {@code unlock} releases, which is the newest one whose release has not begun. */
    synchronized @Nullable RemoteLockHandle newest() {
        for (RemoteLockHandle handle : handles) {
            if (handle.isUnreleased()) {
                return handle;
            }
        }
        return handles.peek();
    }

    // ---- waits for a condition -----------------------------------------------------------------------

    synchronized void beginWait() {
        phase = Phase.WAITING;
    }

    /** Marks the lock as held again, with a new token. */
    synchronized void resume(long newToken) {
        loss = null;
        token = newToken;
        phase = Phase.HELD;
    }

    /** Marks the lock as held again, with the same token. */
    synchronized void resume() {
        if (phase == Phase.WAITING) {
            phase = Phase.HELD;
        }
    }

    /** Marks the lock as lost, unless the wait of another thread has replaced this token meanwhile. */
    synchronized void lose(long lostToken, String why) {
        if (token == lostToken) {
            loss = why;
            phase = Phase.LOST;
        }
    }
}
