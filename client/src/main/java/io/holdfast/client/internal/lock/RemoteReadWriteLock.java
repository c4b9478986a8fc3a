// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.lock;

import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.internal.object.ObjectOpener;
import io.holdfast.client.internal.object.RemoteObject;
import io.holdfast.client.lock.RLockOptions;
import io.holdfast.client.lock.ReadWriteLockInfo;
import io.holdfast.client.lock.SharedRLock;
import io.holdfast.client.lock.SharedReadWriteLock;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.ReadWriteLockParameters;

/** A read/write lock of the cluster. */
public final class RemoteReadWriteLock extends RemoteObject<ReadWriteLockInfo> implements SharedReadWriteLock {
    private final SharedRLock readLock;
    private final SharedRLock writeLock;

    RemoteReadWriteLock(ObjectRef object, RLockOptions options, CommandExecutor executor) {
        super(object, executor, ReadWriteLockKind.KIND);
        this.readLock = new RemoteReadLock(options, LockRequests.ofReadLock(object, executor));
        this.writeLock = new RemoteRLock(object, options, executor);
    }

    /** Opens or creates a read/write lock. */
    public static SharedReadWriteLock open(ObjectOpener opener, RLockOptions options) {
        Parameters.Builder parameters = Parameters.newBuilder()
                .setReadWriteLock(ReadWriteLockParameters.newBuilder().setBothModes(LockKind.encode(options)));
        return new RemoteReadWriteLock(opener.open(parameters), options, opener.executor());
    }

    @Override
    public SharedRLock readLock() {
        return readLock;
    }

    @Override
    public SharedRLock writeLock() {
        return writeLock;
    }

    @Override
    public RLockOptions options() {
        return writeLock.options();
    }

    @Override
    public boolean forceRelease() {
        return writeLock.forceRelease();
    }

    @Override
    public String toString() {
        return "SharedReadWriteLock[" + object + "]";
    }
}
