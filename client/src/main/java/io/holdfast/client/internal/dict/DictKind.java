// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.dict;

import io.holdfast.client.dict.DictInfo;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.inspect.ObjectIdentity;
import io.holdfast.client.internal.codec.DynamicCodec;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.internal.object.Inspections;
import io.holdfast.client.internal.object.KindDescriptor;
import io.holdfast.protocol.v1.Inspection;

/** Describes dicts. */
public final class DictKind implements KindDescriptor<DictInfo> {
    public static final DictKind KIND = new DictKind();

    private DictKind() {}

    @Override
    public DictInfo info(ObjectIdentity object, Inspection inspection) {
        return new DictInfo(object, inspection.getDict().getSize());
    }

    @Override
    public SharedDict<?, ?> open(ObjectRef object, DictInfo info, CommandExecutor executor, DynamicCodec codec) {
        return new RemoteDict<>(object, codec.objects(), codec.objects(), executor);
    }

    @Override
    public SharedDict<?, ?> open(Inspection inspection, CommandExecutor executor, DynamicCodec codec) {
        ObjectRef object = new ObjectRef(inspection.getObject(), inspection.getName());
        return inspection.getParameters().getDict().getSorted()
                ? new RemoteSortedDict<>(object, codec.typed(String.class), codec.objects(), executor)
                : open(object, info(Inspections.identity(inspection), inspection), executor, codec);
    }
}
