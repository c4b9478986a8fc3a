// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.value;

import io.holdfast.client.inspect.ObjectIdentity;
import io.holdfast.client.internal.codec.DynamicCodec;
import io.holdfast.client.internal.codec.WireValue;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.internal.object.KindDescriptor;
import io.holdfast.client.value.SharedValue;
import io.holdfast.client.value.Typecode;
import io.holdfast.client.value.ValueInfo;
import io.holdfast.protocol.v1.Inspection;
import io.holdfast.protocol.v1.Value;
import java.util.Objects;

/** Describes shared values. */
public final class ValueKind implements KindDescriptor<ValueInfo> {
    public static final ValueKind KIND = new ValueKind();

    private ValueKind() {}

    @Override
    public ValueInfo info(ObjectIdentity object, Inspection inspection) {
        char typecode = inspection.getParameters().getValue().getTypecode().charAt(0);
        Value held = inspection.getValue().getValue();
        // To decode any value needs the codecs of the client, and an inspection of each object that it refers to.
        return new ValueInfo(
                object,
                typecode,
                typecode == Typecode.ANY.letter()
                        ? new WireValue(held)
                        : Objects.requireNonNull(DynamicCodec.plain().decode(held, 1)));
    }

    @Override
    public SharedValue<?> open(ObjectRef object, ValueInfo info, CommandExecutor executor, DynamicCodec codec) {
        return new RemoteValue<>(object, Typecode.of(info.typecode()), codec, executor);
    }
}
