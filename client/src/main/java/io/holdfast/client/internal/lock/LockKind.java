// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.lock;

import io.holdfast.client.inspect.ObjectIdentity;
import io.holdfast.client.inspect.ObjectKind;
import io.holdfast.client.internal.codec.DynamicCodec;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.internal.concurrent.Timeouts;
import io.holdfast.client.internal.object.Inspections;
import io.holdfast.client.internal.object.KindDescriptor;
import io.holdfast.client.internal.session.Owners;
import io.holdfast.client.lock.DeadlockPolicy;
import io.holdfast.client.lock.LockInfo;
import io.holdfast.client.lock.LockOptions;
import io.holdfast.client.lock.RLockOptions;
import io.holdfast.protocol.v1.Inspection;
import io.holdfast.protocol.v1.LockInspection;
import io.holdfast.protocol.v1.LockParameters;
import io.holdfast.protocol.v1.OnDeadlock;
import io.holdfast.protocol.v1.Ownership;
import io.holdfast.protocol.v1.RLockParameters;
import java.time.Duration;

/** Describes locks, both plain and reentrant ones, and single keys of lock tables. */
public final class LockKind implements KindDescriptor<LockInfo> {
    public static final LockKind KIND = new LockKind(false);

    /** Describes the read lock of a read/write lock by its oldest grant. {@link #KIND} describes its write lock. */
    static final LockKind READ_LOCK = new LockKind(true);

    private final boolean isReadLock;

    private LockKind(boolean isReadLock) {
        this.isReadLock = isReadLock;
    }

    @Override
    public LockInfo info(ObjectIdentity object, Inspection inspection) {
        if (inspection.hasReadWriteLock()) {
            return info(object, ReadWriteLockKind.asRLock(inspection, isReadLock));
        }
        LockParameters lock = inspection.getParameters().getLock();
        boolean isKey = inspection.hasLockTable();
        RLockParameters rlock = isKey
                ? inspection.getParameters().getLockTable().getEachKey()
                : inspection.getParameters().getRlock();
        boolean reentrant = isKey || inspection.getParameters().hasRlock();
        LockInspection state = inspection.getLockTable().getKeysCount() > 0
                ? inspection.getLockTable().getKeys(0).getState()
                : inspection.getLock(); // a key that is not listed is free
        return new LockInfo(
                object,
                lock.getOwnership() != Ownership.OWNERSHIP_NONE,
                Duration.ofNanos(reentrant ? rlock.getLockDelayNanos() : lock.getLockDelayNanos()),
                policy(reentrant ? rlock.getOnDeadlock() : lock.getOnDeadlock()),
                state.getHeld(),
                state.hasHolder() ? Owners.of(state.getHolder()) : null,
                state.getToken(),
                state.getHoldCount(),
                Duration.ofNanos(state.getHeldNanos()),
                Duration.ofNanos(state.getClosedNanos()),
                Inspections.waiters(state.getWaiters()));
    }

    @Override
    public RemoteMutex open(ObjectRef object, LockInfo info, CommandExecutor executor, DynamicCodec codec) {
        return info.object().kind() != ObjectKind.LOCK
                ? new RemoteRLock(object, new RLockOptions(info.lockDelay(), info.onDeadlock()), executor)
                : new RemoteLock(object, new LockOptions(info.owned(), info.lockDelay(), info.onDeadlock()), executor);
    }

    static DeadlockPolicy policy(OnDeadlock encoded) {
        return encoded == OnDeadlock.ON_DEADLOCK_REFUSE ? DeadlockPolicy.REFUSE : DeadlockPolicy.WAIT;
    }

    /** Returns the protobuf form of the options. */
    static RLockParameters.Builder encode(RLockOptions options) {
        return RLockParameters.newBuilder()
                .setLockDelayNanos(Timeouts.nanos(options.lockDelay()))
                .setOnDeadlock(encode(options.onDeadlock()));
    }

    /** Returns the protobuf form of a deadlock policy. */
    static OnDeadlock encode(DeadlockPolicy policy) {
        return switch (policy) {
            case REFUSE -> OnDeadlock.ON_DEADLOCK_REFUSE;
            case WAIT -> OnDeadlock.ON_DEADLOCK_WAIT;
        };
    }
}
