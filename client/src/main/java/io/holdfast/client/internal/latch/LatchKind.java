// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.latch;

import io.holdfast.client.inspect.ObjectIdentity;
import io.holdfast.client.internal.codec.DynamicCodec;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.internal.object.Inspections;
import io.holdfast.client.internal.object.KindDescriptor;
import io.holdfast.client.latch.LatchInfo;
import io.holdfast.client.latch.SharedLatch;
import io.holdfast.protocol.v1.Inspection;

/** Describes latches. */
public final class LatchKind implements KindDescriptor<LatchInfo> {
    public static final LatchKind KIND = new LatchKind();

    private LatchKind() {}

    @Override
    public LatchInfo info(ObjectIdentity object, Inspection inspection) {
        return new LatchInfo(
                object,
                inspection.getParameters().getLatch().getCount(),
                inspection.getLatch().getCount(),
                Inspections.waiters(inspection.getLatch().getWaiters()));
    }

    @Override
    public SharedLatch open(ObjectRef object, LatchInfo info, CommandExecutor executor, DynamicCodec codec) {
        return new RemoteLatch(object, executor);
    }
}
