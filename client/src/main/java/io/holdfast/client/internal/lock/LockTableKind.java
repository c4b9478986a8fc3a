// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.lock;

import io.holdfast.client.inspect.ObjectIdentity;
import io.holdfast.client.internal.codec.DynamicCodec;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.internal.object.KindDescriptor;
import io.holdfast.client.internal.session.Owners;
import io.holdfast.client.lock.LockTableInfo;
import io.holdfast.client.lock.RLockOptions;
import io.holdfast.client.lock.SharedLockTable;
import io.holdfast.protocol.v1.Inspection;
import io.holdfast.protocol.v1.KeyInspection;
import io.holdfast.protocol.v1.LockInspection;
import io.holdfast.protocol.v1.RLockParameters;
import java.time.Duration;

/** Describes lock tables. */
public final class LockTableKind implements KindDescriptor<LockTableInfo> {
    public static final LockTableKind KIND = new LockTableKind();

    private LockTableKind() {}

    @Override
    public LockTableInfo info(ObjectIdentity object, Inspection inspection) {
        RLockParameters parameters = inspection.getParameters().getLockTable().getEachKey();
        return new LockTableInfo(
                object,
                Duration.ofNanos(parameters.getLockDelayNanos()),
                LockKind.policy(parameters.getOnDeadlock()),
                inspection.getLockTable().getKeysTotal(),
                inspection.getLockTable().getKeysList().stream()
                        .map(LockTableKind::info)
                        .toList());
    }

    private static LockTableInfo.KeyInfo info(KeyInspection key) {
        LockInspection state = key.getState();
        return new LockTableInfo.KeyInfo(
                key.getKey(),
                state.hasHolder() ? Owners.of(state.getHolder()) : null,
                state.getToken(),
                state.getHoldCount(),
                Duration.ofNanos(state.getHeldNanos()),
                state.hasLeaseNanos() ? Duration.ofNanos(state.getLeaseNanos()) : null,
                Duration.ofNanos(state.getClosedNanos()),
                state.getWaiters().getTotal());
    }

    @Override
    public SharedLockTable open(ObjectRef object, LockTableInfo info, CommandExecutor executor, DynamicCodec codec) {
        return new RemoteLockTable(object, new RLockOptions(info.lockDelay(), info.onDeadlock()), executor);
    }
}
