// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.election;

import io.holdfast.client.election.ElectionInfo;
import io.holdfast.client.election.SharedElection;
import io.holdfast.client.inspect.ObjectIdentity;
import io.holdfast.client.internal.codec.DynamicCodec;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.internal.object.Inspections;
import io.holdfast.client.internal.object.KindDescriptor;
import io.holdfast.client.internal.session.Owners;
import io.holdfast.protocol.v1.ElectionInspection;
import io.holdfast.protocol.v1.Inspection;
import java.time.Duration;

/** Describes elections. */
public final class ElectionKind implements KindDescriptor<ElectionInfo> {
    public static final ElectionKind KIND = new ElectionKind();

    private ElectionKind() {}

    @Override
    public ElectionInfo info(ObjectIdentity object, Inspection inspection) {
        ElectionInspection state = inspection.getElection();
        return new ElectionInfo(
                object,
                Duration.ofNanos(inspection.getParameters().getElection().getLockDelayNanos()),
                state.hasHolder() ? Owners.of(state.getHolder()) : null,
                state.getToken(),
                Duration.ofNanos(state.getHeldNanos()),
                Duration.ofNanos(state.getClosedNanos()),
                Inspections.waiters(state.getWaiters()));
    }

    @Override
    public SharedElection<Object> open(
            ObjectRef object, ElectionInfo info, CommandExecutor executor, DynamicCodec codec) {
        return new RemoteElection<>(object, executor, codec.objects());
    }
}
