// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.lock;

import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.internal.concurrent.Timeouts;
import io.holdfast.client.internal.object.ObjectOpener;
import io.holdfast.client.lock.LockOptions;
import io.holdfast.client.lock.SharedLock;
import io.holdfast.protocol.v1.LockParameters;
import io.holdfast.protocol.v1.Ownership;
import io.holdfast.protocol.v1.Parameters;
import java.time.Duration;

/** A lock whose owner is the client. */
public final class RemoteLock extends RemoteMutex implements SharedLock {
    private final LockOptions options;

    RemoteLock(ObjectRef object, LockOptions options, CommandExecutor executor) {
        this(options, LockRequests.ofLock(object, options.owned(), executor));
    }

    private RemoteLock(LockOptions options, LockRequests requests) {
        super(requests);
        this.options = options;
    }

    /** Opens or creates a lock. */
    public static SharedLock open(ObjectOpener opener, LockOptions options) {
        LockParameters.Builder lock = LockParameters.newBuilder()
                .setOwnership(options.owned() ? Ownership.OWNERSHIP_SESSION : Ownership.OWNERSHIP_NONE)
                .setLockDelayNanos(Timeouts.nanos(options.lockDelay()))
                .setOnDeadlock(LockKind.encode(options.onDeadlock()));
        return new RemoteLock(opener.open(Parameters.newBuilder().setLock(lock)), options, opener.executor());
    }

    @Override
    public SharedLock withLease(Duration lease) {
        return new RemoteLock(options, requests().withLease(lease));
    }

    @Override
    public LockOptions options() {
        return options;
    }
}
