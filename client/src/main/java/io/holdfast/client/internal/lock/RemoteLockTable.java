// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.lock;

import io.holdfast.client.internal.codec.WireValues;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.internal.object.ObjectOpener;
import io.holdfast.client.internal.object.RemoteObject;
import io.holdfast.client.lock.LockTableInfo;
import io.holdfast.client.lock.RLockOptions;
import io.holdfast.client.lock.SharedKeyLock;
import io.holdfast.client.lock.SharedLockTable;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.LockTableParameters;
import io.holdfast.protocol.v1.Parameters;
import java.nio.charset.StandardCharsets;

/** A table of locks. It keeps nothing for a key: {@link HeldLocks} has the holds. */
public final class RemoteLockTable extends RemoteObject<LockTableInfo> implements SharedLockTable {
    private final RLockOptions options;
    private final LockRequests requests;

    RemoteLockTable(ObjectRef object, RLockOptions options, CommandExecutor executor) {
        super(object, executor, LockTableKind.KIND);
        this.options = options;
        this.requests = LockRequests.ofRLock(object, executor);
    }

    /** Opens or creates a table. */
    public static SharedLockTable open(ObjectOpener opener, RLockOptions options) {
        Parameters.Builder parameters = Parameters.newBuilder()
                .setLockTable(LockTableParameters.newBuilder().setEachKey(LockKind.encode(options)));
        return new RemoteLockTable(opener.open(parameters), options, opener.executor());
    }

    @Override
    public SharedKeyLock get(String key) {
        int bytes = WireValues.wellFormed(key).getBytes(StandardCharsets.UTF_8).length;
        if (bytes == 0 || bytes > Limits.LOCK_KEY_BYTES) {
            throw new IllegalArgumentException("This key has " + bytes + " bytes. The key of a lock has 1 to "
                    + Limits.LOCK_KEY_BYTES + " bytes (lock-key-bytes).");
        }
        return new RemoteKeyLock(options, requests.forKey(key));
    }

    @Override
    public RLockOptions options() {
        return options;
    }

    @Override
    public String toString() {
        return "SharedLockTable[" + object + "]";
    }
}
