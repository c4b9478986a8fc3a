// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.lock;

import io.holdfast.client.inspect.ObjectIdentity;
import io.holdfast.client.internal.codec.DynamicCodec;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.internal.object.KindDescriptor;
import io.holdfast.client.internal.session.Owners;
import io.holdfast.client.lock.ReadWriteLockInfo;
import io.holdfast.client.lock.SharedReadWriteLock;
import io.holdfast.protocol.v1.Inspection;
import io.holdfast.protocol.v1.ReadWriteLockInspection;
import java.time.Duration;

/** Describes read/write locks. */
public final class ReadWriteLockKind implements KindDescriptor<ReadWriteLockInfo> {
    public static final ReadWriteLockKind KIND = new ReadWriteLockKind();

    private ReadWriteLockKind() {}

    @Override
    public ReadWriteLockInfo info(ObjectIdentity object, Inspection inspection) {
        ReadWriteLockInspection state = inspection.getReadWriteLock();
        return new ReadWriteLockInfo(
                object,
                LockKind.KIND.info(object, inspection),
                state.getReadersTotal(),
                state.getReadersList().stream()
                        .map(grant -> new ReadWriteLockInfo.Reader(
                                Owners.of(grant.getHolder()),
                                grant.getToken(),
                                grant.getHoldCount(),
                                Duration.ofNanos(grant.getHeldNanos())))
                        .toList());
    }

    /** Describes one mode as an RLock with the waiters of both. The holder of the read lock is its oldest reader. */
    static Inspection asRLock(Inspection inspection, boolean isReadLock) {
        ReadWriteLockInspection state = inspection.getReadWriteLock();
        Inspection.Builder rlock = Inspection.newBuilder();
        rlock.getParametersBuilder()
                .setRlock(inspection.getParameters().getReadWriteLock().getBothModes());
        if (!isReadLock) {
            rlock.setLock(state.getWriter());
        } else if (state.getReadersCount() > 0) {
            rlock.setLock(state.getReaders(0));
        }
        rlock.getLockBuilder().setWaiters(state.getWaiters());
        return rlock.build();
    }

    @Override
    public SharedReadWriteLock open(
            ObjectRef object, ReadWriteLockInfo info, CommandExecutor executor, DynamicCodec codec) {
        return new RemoteReadWriteLock(object, info.options(), executor);
    }
}
