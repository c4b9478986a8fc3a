// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.lock;

import io.holdfast.client.errors.LeaseLostException;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.internal.command.TypedCommand;
import io.holdfast.client.internal.command.TypedQuery;
import io.holdfast.client.internal.command.WaitCommand;
import io.holdfast.client.internal.command.WaitPolicy;
import io.holdfast.client.internal.object.Inspections;
import io.holdfast.client.internal.session.Session;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.LockInfo;
import io.holdfast.client.lock.SharedMutex;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.LockAcquire;
import io.holdfast.protocol.v1.LockAcquired;
import io.holdfast.protocol.v1.LockCommand;
import io.holdfast.protocol.v1.LockForceRelease;
import io.holdfast.protocol.v1.LockRelease;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Creates the commands of a lock, and records what this client holds. All instances for one lock share this object. */
final class LockRequests {
    /** Stands for the token of the current grant. */
    static final long ANY_GRANT = 0;

    private final ObjectRef object;
    private final boolean owned;
    private final boolean reentrant;
    private final LongSupplier owner;
    private final CommandExecutor executor;
    private final HeldLocks heldLocks;

    private LockRequests(
            ObjectRef object,
            boolean owned,
            boolean reentrant,
            LongSupplier owner,
            CommandExecutor executor,
            HeldLocks heldLocks) {
        this.object = object;
        this.owned = owned;
        this.reentrant = reentrant;
        this.owner = owner;
        this.executor = executor;
        this.heldLocks = heldLocks;
    }

    static LockRequests ofLock(ObjectRef object, boolean owned, CommandExecutor executor) {
        return new LockRequests(object, owned, false, LockRequests::thread, executor, heldLocks(executor));
    }

    static LockRequests ofRLock(ObjectRef object, CommandExecutor executor) {
        return new LockRequests(object, true, true, LockRequests::thread, executor, heldLocks(executor));
    }

    private static HeldLocks heldLocks(CommandExecutor executor) {
        return executor.client().state(HeldLocks.class, HeldLocks::new);
    }

    LockRequests ownedBy(LongSupplier tag) {
        return new LockRequests(object, owned, reentrant, tag, executor, heldLocks);
    }

    private static long thread() {
        return Thread.currentThread().getId();
    }

    ObjectRef object() {
        return object;
    }

    HeldLocks heldLocks() {
        return heldLocks;
    }

    CommandExecutor executor() {
        return executor;
    }

    /** Returns the owner tag of the caller. */
    long owner() {
        return owner.getAsLong();
    }

    /**
     * Returns the caller's hold. If there is none, and the lock is not reentrant, returns the newest hold of this
     * client, because any thread can release the lock.
     */
    @Nullable
    LockHold current() {
        LockHold own = heldLocks.of(object.id(), owner());
        return own != null || reentrant ? own : heldLocks.newest(object.id());
    }

    /** Returns the hold whose handles follow a wait of the caller for a condition. */
    @Nullable
    LockHold followingWait() {
        return owned ? current() : heldLocks.unowned(object.id());
    }

    /** Returns a query whether the token is the current one of the lock. */
    TypedQuery<Boolean> isCurrent(long token) {
        TypedQuery<LockInfo> inspection = Inspections.of(object.id(), LockKind.KIND);
        return new TypedQuery<>(
                inspection.query(), inspection.reader().andThen(lock -> lock.held() && lock.token() == token));
    }

    /** Returns the number of the caller's holds, as far as this client knows. */
    int holds() {
        LockHold own = heldLocks.of(object.id(), owner());
        return own != null && own.isHeld() ? own.holds() : 0;
    }

    // ---- commands ------------------------------------------------------------------------------------

    WaitCommand<@Nullable LockHandle> acquire(SharedMutex facade, long timeoutNanos) {
        long tag = owner();
        return acquire(tag, timeoutNanos, (acquired, session) -> handle(facade, tag, acquired, session));
    }

    /** Sends an acquire without blocking. The caller can send further commands of the lock before it is answered. */
    CompletableFuture<@Nullable LockHandle> acquireAsync(SharedMutex facade, long timeoutNanos) {
        long tag = owner();
        UnansweredAcquires unanswered = heldLocks.unanswered();
        UnansweredAcquires.Acquire sent = unanswered.add(acquiresOf(tag));
        try {
            CompletableFuture<@Nullable LockHandle> result = executor.awaitAsync(
                    acquire(tag, timeoutNanos, (acquired, session) -> answered(sent, facade, tag, acquired, session)));
            sent.result = result;
            CompletableFuture<?> unused = result.whenComplete((handle, error) -> unanswered.remove(sent));
            return result;
        } catch (Throwable e) {
            unanswered.remove(sent);
            throw e;
        }
    }

    private RemoteLockHandle answered(
            UnansweredAcquires.Acquire sent, SharedMutex facade, long tag, LockAcquired acquired, Session session) {
        // Without an owner, a later command may have released the grant of another client, which this acquire waited
        // for.
        boolean isReleasable = owned || acquired.getTicket() == acquired.getToken();
        ConditionAwait waiting;
        synchronized (heldLocks.unanswered()) {
            heldLocks.unanswered().remove(sent);
            waiting = isReleasable ? sent.waiting : null;
            if (waiting == null) {
                RemoteLockHandle handle = handle(facade, tag, acquired, session);
                if (isReleasable) {
                    sent.releasable.complete(handle);
                }
                return handle;
            }
        }
        RemoteLockHandle following = waiting.adopt(tag, acquired, session);
        return following != null ? following : handle(facade, tag, acquired, session);
    }

    private RemoteLockHandle handle(SharedMutex facade, long tag, LockAcquired acquired, Session session) {
        return held(tag, acquired.getToken(), session).handleFor(facade, acquired.getTicket(), this);
    }

    /** Lets a wait adopt the grants that it releases, although this client has not read them yet. */
    void passUnansweredTo(ConditionAwait waiting, boolean knowsHold) {
        UnansweredAcquires unanswered = heldLocks.unanswered();
        HeldLocks.Key key = acquiresOf(owner());
        boolean releasesMore = reentrant || !knowsHold;
        while (releasesMore) {
            releasesMore = unanswered.passOldestTo(waiting, key) && reentrant;
        }
    }

    /** Returns the key of an owner's acquires. All threads share a lock that is not reentrant. */
    private HeldLocks.Key acquiresOf(long tag) {
        return new HeldLocks.Key(object.id(), reentrant ? tag : 0);
    }

    private WaitCommand<@Nullable LockHandle> acquire(
            long tag, long timeoutNanos, BiFunction<LockAcquired, Session, RemoteLockHandle> reader) {
        LockAcquire.Builder acquire = LockAcquire.newBuilder().setOwnerTag(tag);
        return WaitCommand.of(
                        WaitPolicy.GRANT,
                        timeoutNanos,
                        acquire::setTimeoutNanos,
                        () -> command(LockCommand.newBuilder().setAcquire(acquire)))
                .<@Nullable LockHandle>reading(
                        null,
                        (reply, session) -> reader.apply(reply.getLock().getAcquired(), session),
                        (granted, session) -> {
                            if (granted instanceof RemoteLockHandle handle) {
                                handle.giveBack();
                            }
                        });
    }

    /** Records a grant that has no handle yet. */
    LockHold held(long tag, long token, Session session) {
        return heldLocks.join(new LockHold(object.id(), tag, owned, token, session));
    }

    void unlock() {
        UnansweredAcquires.Acquire unanswered = heldLocks.unanswered().oldest(acquiresOf(owner()));
        LockHold held = current();
        RemoteLockHandle handle = held == null ? null : held.newest();
        if (handle != null) {
            handle.release();
        } else {
            LockHold unowned = owned ? null : heldLocks.unowned(object.id());
            executor.execute(releaseCommand(owner(), ANY_GRANT));
            if (unowned != null) {
                heldLocks.remove(unowned); // its handle must not follow a later wait
            }
            if (unanswered != null) {
                heldLocks.unanswered().remove(unanswered);
                CompletableFuture<?> unused = unanswered.releasable.thenAccept(RemoteLockHandle::ended);
            }
        }
    }

    void release(LockHold held) {
        executorFor(held).execute(releaseCommand(held.owner(), held.token()));
    }

    CompletableFuture<@Nullable Void> releaseAsync(LockHold held) {
        return executorFor(held).executeAsync(releaseCommand(held.owner(), held.token()));
    }

    /** Releases a hold without waiting for the result. */
    void releaseInBackground(LockHold held) {
        long token = held.token();
        executorFor(held).executeInBackground(() -> releaseCommand(held.owner(), token));
    }

    boolean forceRelease() {
        return executor.execute(new TypedCommand<>(
                command(LockCommand.newBuilder().setForceRelease(LockForceRelease.getDefaultInstance())),
                reply -> reply.getLock().getForced().getWasHeld()));
    }

    /** Returns the executor for a release. A grant that a session owns must be released by that session. */
    private CommandExecutor executorFor(LockHold held) {
        return owned ? executor.boundTo(held.session()) : executor;
    }

    private TypedCommand<@Nullable Void> releaseCommand(long tag, long token) {
        return new TypedCommand<>(
                command(LockCommand.newBuilder()
                        .setRelease(LockRelease.newBuilder().setToken(token).setOwnerTag(tag))),
                reply -> null);
    }

    private Command.Builder command(LockCommand.Builder lock) {
        return Command.newBuilder().setLock(lock.setObject(object.id()));
    }

    LeaseLostException lost(long token, @Nullable String why) {
        return new LeaseLostException("Lock " + object + " with token " + token + " is no longer held. " + why
                + " Another owner may have acquired it. Commands that were guarded by the token have had no effect "
                + "since then.");
    }

    static LockHandle granted(@Nullable LockHandle handle) {
        if (handle == null) {
            throw new IllegalStateException("The cluster reported a timeout for a wait without a timeout");
        }
        return handle;
    }
}
