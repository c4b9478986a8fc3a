// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.lock;

import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.internal.object.ObjectOpener;
import io.holdfast.client.lock.RLockOptions;
import io.holdfast.client.lock.SharedRLock;
import io.holdfast.protocol.v1.Parameters;
import java.time.Duration;

/** A reentrant lock whose owner is a thread of the client. */
public sealed class RemoteRLock extends RemoteMutex implements SharedRLock permits RemoteKeyLock, RemoteReadLock {
    private final RLockOptions options;

    RemoteRLock(ObjectRef object, RLockOptions options, CommandExecutor executor) {
        this(options, LockRequests.ofRLock(object, executor));
    }

    RemoteRLock(RLockOptions options, LockRequests requests) {
        super(requests);
        this.options = options;
    }

    /** Opens or creates a reentrant lock. */
    public static SharedRLock open(ObjectOpener opener, RLockOptions options) {
        Parameters.Builder parameters = Parameters.newBuilder().setRlock(LockKind.encode(options));
        return new RemoteRLock(opener.open(parameters), options, opener.executor());
    }

    @Override
    public SharedRLock ownedBy(long ownerTag) {
        return new RemoteRLock(options, requests().ownedBy(() -> ownerTag));
    }

    @Override
    public SharedRLock withLease(Duration lease) {
        return new RemoteRLock(options, requests().withLease(lease));
    }

    @Override
    public RLockOptions options() {
        return options;
    }

    @Override
    public boolean isHeldByCurrentThread() {
        return getHoldCount() > 0;
    }

    @Override
    public int getHoldCount() {
        return requests().holds();
    }

    @Override
    public long token() {
        return held().token();
    }

    /** Returns the hold of the caller, or throws {@link IllegalMonitorStateException}. */
    LockHold held() {
        LockRequests requests = requests();
        LockHold held = requests.current();
        if (held == null || !held.isHeld()) {
            throw new IllegalMonitorStateException(
                    "RLock " + requests.label() + " is not held by this thread (owner tag " + requests.owner() + ").");
        }
        return held;
    }
}
