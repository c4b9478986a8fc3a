// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.lock;

import io.holdfast.client.errors.LeaseLostException;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.internal.command.TypedCommand;
import io.holdfast.client.internal.command.TypedQuery;
import io.holdfast.client.internal.command.WaitCommand;
import io.holdfast.client.internal.command.WaitPolicy;
import io.holdfast.client.internal.concurrent.Owner;
import io.holdfast.client.internal.object.Inspections;
import io.holdfast.client.internal.session.Session;
import io.holdfast.client.internal.transaction.RemoteStep;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.LockInfo;
import io.holdfast.client.lock.SharedMutex;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.LockAcquire;
import io.holdfast.protocol.v1.LockAcquired;
import io.holdfast.protocol.v1.LockCommand;
import io.holdfast.protocol.v1.LockExtend;
import io.holdfast.protocol.v1.LockForceRelease;
import io.holdfast.protocol.v1.LockRelease;
import io.holdfast.protocol.v1.Reply;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Creates the commands of a lock, and records what this client holds. All instances for one lock share this object. */
final class LockRequests {
    /** Stands for the token of the current grant. */
    static final long ANY_GRANT = 0;

    static final String LEASE_ENDED = "Its lease has ended.";

    private final ObjectRef object;
    /** The key, if the object is a lock table; otherwise empty. */
    private final String key;
    /** The lease of acquires; 0 for none. */
    private final long leaseNanos;

    private final boolean owned;
    private final boolean reentrant;
    private final LongSupplier owner;
    private final CommandExecutor executor;
    private final HeldLocks heldLocks;

    /** The holds of read locks. An owner can hold both modes of a lock, so they are kept apart. */
    private static final class ReadHolds {
        final HeldLocks holds = new HeldLocks(true);
    }

    /** An owner whose acquires other threads send. */
    private record Caller(long getAsLong, Owner acquirer) implements LongSupplier {}

    private LockRequests(
            ObjectRef object,
            String key,
            long leaseNanos,
            boolean owned,
            boolean reentrant,
            LongSupplier owner,
            CommandExecutor executor,
            HeldLocks heldLocks) {
        this.object = object;
        this.key = key;
        this.leaseNanos = leaseNanos;
        this.owned = owned;
        this.reentrant = reentrant;
        this.owner = owner;
        this.executor = executor;
        this.heldLocks = heldLocks;
    }

    static LockRequests ofLock(ObjectRef object, boolean owned, CommandExecutor executor) {
        return new LockRequests(object, "", 0, owned, false, Owner::currentTag, executor, heldLocks(executor));
    }

    static LockRequests ofRLock(ObjectRef object, CommandExecutor executor) {
        return new LockRequests(object, "", 0, true, true, Owner::currentTag, executor, heldLocks(executor));
    }

    static LockRequests ofReadLock(ObjectRef object, CommandExecutor executor) {
        HeldLocks holds = executor.client().state(ReadHolds.class, ReadHolds::new).holds;
        return new LockRequests(object, "", 0, true, true, Owner::currentTag, executor, holds);
    }

    private static HeldLocks heldLocks(CommandExecutor executor) {
        return executor.client().state(HeldLocks.class, () -> new HeldLocks(false));
    }

    LockRequests ownedBy(LongSupplier tag) {
        return new LockRequests(object, key, leaseNanos, owned, reentrant, tag, executor, heldLocks);
    }

    LockRequests ownedByCaller() {
        return ownedBy(new Caller(owner(), Owner.current()));
    }

    LockRequests forKey(String ofTable) {
        return new LockRequests(object, ofTable, leaseNanos, owned, reentrant, owner, executor, heldLocks);
    }

    LockRequests withLease(Duration lease) {
        return new LockRequests(object, key, HoldLease.nanos(lease), owned, reentrant, owner, executor, heldLocks);
    }

    ObjectRef object() {
        return object;
    }

    String key() {
        return key;
    }

    /** Returns the name of the lock for messages. */
    String label() {
        return key.isEmpty() ? object.toString() : "'" + key + "' of " + object;
    }

    boolean isReentrant() {
        return reentrant;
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
        LockHold own = heldLocks.of(holdOf(owner()));
        return own != null || reentrant ? own : heldLocks.newest(object.id());
    }

    /** Returns the hold whose handles follow a wait of the caller for a condition. */
    @Nullable
    LockHold followingWait() {
        return owned ? current() : heldLocks.unowned(object.id());
    }

    TypedQuery<LockInfo> inspection() {
        return Inspections.of(object.id(), key, heldLocks.areShared() ? LockKind.READ_LOCK : LockKind.KIND);
    }

    /** Returns a query whether the token is the current one of the lock. */
    TypedQuery<Boolean> isCurrent(long token) {
        TypedQuery<LockInfo> inspection = inspection();
        return new TypedQuery<>(
                inspection.query(), inspection.reader().andThen(lock -> lock.held() && lock.token() == token));
    }

    /** Returns the number of the caller's holds, as far as this client knows. */
    int holds() {
        LockHold own = heldLocks.of(holdOf(owner()));
        return own != null && own.isHeld() ? own.holds() : 0;
    }

    // ---- commands ------------------------------------------------------------------------------------

    /** Returns a blocking acquire. Its caller sends nothing behind it, and other threads can overtake it. */
    WaitCommand<@Nullable LockHandle> acquire(SharedMutex facade, long timeoutNanos) {
        return acquire(facade, timeoutNanos, () -> OpenReleases.LAST);
    }

    /** Sends an acquire without blocking. It gets its position afterwards, when no command can overtake it. */
    CompletableFuture<@Nullable LockHandle> acquireAsync(SharedMutex facade, long timeoutNanos) {
        AtomicLong position = new AtomicLong(OpenReleases.LAST);
        CompletableFuture<@Nullable LockHandle> result =
                executor.awaitAsync(acquire(facade, timeoutNanos, position::get));
        OpenReleases open = heldLocks.openReleases();
        synchronized (open) { // so that the grant is either recorded by now, or offered to the caller's next commands
            position.set(open.position());
        }
        return result;
    }

    private WaitCommand<@Nullable LockHandle> acquire(SharedMutex facade, long timeoutNanos, LongSupplier position) {
        long tag = owner();
        LockAcquire.Builder acquire = LockAcquire.newBuilder().setOwnerTag(tag).setLeaseNanos(leaseNanos);
        Owner acquirer = owner instanceof Caller caller ? caller.acquirer() : Owner.current();
        long begun = System.nanoTime();
        AtomicReference<@Nullable RemoteLockHandle> handle = new AtomicReference<>();
        return WaitCommand.of(
                        WaitPolicy.GRANT,
                        timeoutNanos,
                        acquire::setTimeoutNanos,
                        () -> command(LockCommand.newBuilder().setAcquire(acquire)))
                .<@Nullable LockHandle>reading(null, (reply, session) -> handle.get(), (granted, session) -> {
                    if (granted instanceof RemoteLockHandle unwanted) {
                        unwanted.giveBack();
                    }
                })
                .recordedBy((completion, session) -> {
                    if (completion.isGrant()) {
                        RemoteLockHandle granted = record(facade, tag, position, begun, completion.reply(), session);
                        handle.set(granted);
                        if (!reentrant) {
                            granted.hold().acquiredBy(acquirer);
                        }
                    }
                });
    }

    private RemoteLockHandle record(
            SharedMutex facade, long tag, LongSupplier sentAt, long begun, Reply reply, Session session) {
        LockAcquired acquired = reply.getLock().getAcquired();
        OpenReleases open = heldLocks.openReleases();
        HeldLocks.Key key = keyOf(tag);
        synchronized (open) {
            long position = sentAt.getAsLong();
            RemoteLockHandle handle = open.join(key, position, acquired);
            LockHold held =
                    handle != null ? handle.hold() : held(tag, acquired.getLock(), acquired.getToken(), session);
            if (acquired.hasLease()) {
                held.lease().granted(reply.getRevision(), acquired.getLease(), begun, System.nanoTime());
            }
            if (handle == null) {
                handle = held.handleFor(facade, acquired.getTicket(), this);
                open.offer(key, position, held, acquired.getTicket() == acquired.getToken());
            }
            return handle;
        }
    }

    /** Returns the key of an owner's open releases. All threads share a lock that is not reentrant. */
    HeldLocks.Key keyOf(long tag) {
        return holdOf(reentrant ? tag : 0);
    }

    private HeldLocks.Key holdOf(long tag) {
        return new HeldLocks.Key(object.id(), key, tag);
    }

    /** Removes an open release after a query, whose answer follows the outcomes of all earlier commands. */
    void closeLater(HeldLocks.Key key, long position) {
        CompletableFuture<?> _ = executor.queryAsync(isCurrent(ANY_GRANT))
                .whenComplete((answer, error) -> heldLocks.openReleases().remove(key, position));
    }

    /** Records a grant that has no handle yet. */
    LockHold held(long tag, long token, Session session) {
        return held(tag, 0, token, session);
    }

    private LockHold held(long tag, long idOfKey, long token, Session session) {
        return heldLocks.join(
                new LockHold(holdOf(tag), key.isEmpty() ? object.id() : idOfKey, owned, reentrant, token, session));
    }

    /** Changes the lease of the caller's grant. */
    void extendLease(Duration lease) {
        LockHold held = followingWait();
        RemoteLockHandle handle = held == null ? null : held.newest();
        if (handle == null) {
            throw new IllegalMonitorStateException("Lock " + label() + " is not held by the caller. Acquire it first.");
        }
        handle.extendLease(lease);
    }

    /** Returns the command for a new lease. From now on, the hold ends no later than that lease. */
    TypedCommand<@Nullable Void> extension(LockHold held, long nanos) {
        LockExtend.Builder extend = LockExtend.newBuilder()
                .setToken(held.token())
                .setOwnerTag(held.owner())
                .setLeaseNanos(nanos);
        long until = held.lease().request(nanos, System.nanoTime());
        return new TypedCommand<>(
                command(LockCommand.newBuilder().setExtend(extend)),
                reply -> null,
                (completion, session) -> held.lease()
                        .answered(
                                until, completion.isGrant() ? completion.reply().getRevision() : 0));
    }

    void unlock() {
        RemoteLockHandle handle = newestHandle();
        if (handle == null) {
            unlockWithoutHandle();
        } else {
            handle.release();
        }
    }

    private @Nullable RemoteLockHandle newestHandle() {
        LockHold held = current();
        return held == null ? null : held.newest();
    }

    private void unlockWithoutHandle() {
        OpenReleases open = heldLocks.openReleases();
        HeldLocks.Key key = keyOf(owner());
        UnlockWithoutHandle unlock = new UnlockWithoutHandle(heldLocks);
        long position;
        synchronized (open) {
            position = open.add(key, unlock);
            LockHold held = followingWait(); // has no owner, or has arrived meanwhile
            if (held != null) {
                unlock.takes(held, false);
            }
        }
        boolean expectsGrant = false;
        try {
            long revision = executor.execute(
                    new TypedCommand<>(releaseCommand(owner(), ANY_GRANT).command(), Reply::getRevision));
            synchronized (open) {
                expectsGrant = !unlock.released(revision) && owned;
            }
        } finally {
            if (expectsGrant) {
                closeLater(key, position);
            } else {
                open.remove(key, position);
            }
        }
    }

    void release(LockHold held) {
        executorFor(held).execute(releaseCommand(held.owner(), held.token()));
    }

    CompletableFuture<@Nullable Void> releaseAsync(LockHold held) {
        return executorFor(held).executeAsync(releaseCommand(held.owner(), held.token()));
    }

    RemoteStep.Release releaseAsStep(LockHold held) {
        return new RemoteStep.Release(executorFor(held), releaseCommand(held.owner(), held.token()));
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

    /** Returns the executor for a release or an extension. Only the session that owns a grant may send them. */
    CommandExecutor executorFor(LockHold held) {
        return owned ? executor.boundTo(held.session()) : executor;
    }

    private TypedCommand<@Nullable Void> releaseCommand(long tag, long token) {
        return new TypedCommand<>(
                command(LockCommand.newBuilder()
                        .setRelease(LockRelease.newBuilder().setToken(token).setOwnerTag(tag))),
                reply -> null);
    }

    private Command.Builder command(LockCommand.Builder lock) {
        return Command.newBuilder()
                .setLock(lock.setObject(object.id()).setKey(key).setShared(heldLocks.areShared()));
    }

    LeaseLostException lost(long token, @Nullable String why) {
        return new LeaseLostException("Lock " + label() + " with token " + token + " is no longer held. " + why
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
