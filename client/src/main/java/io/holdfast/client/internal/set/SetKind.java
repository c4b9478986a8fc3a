// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.set;

import io.holdfast.client.inspect.ObjectIdentity;
import io.holdfast.client.internal.codec.ContentCodec;
import io.holdfast.client.internal.codec.DynamicCodec;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.internal.object.KindDescriptor;
import io.holdfast.client.set.SetInfo;
import io.holdfast.client.set.SharedSet;
import io.holdfast.protocol.v1.Inspection;

/** Describes sets. */
public final class SetKind implements KindDescriptor<SetInfo> {
    public static final SetKind KIND = new SetKind();

    private SetKind() {}

    @Override
    public SetInfo info(ObjectIdentity object, Inspection inspection) {
        return new SetInfo(object, inspection.getSet().getSize());
    }

    @Override
    public SharedSet<?> open(ObjectRef object, SetInfo info, CommandExecutor executor, DynamicCodec codec) {
        return new RemoteSet<>(object, ContentCodec.of(codec.objects()), executor);
    }
}
