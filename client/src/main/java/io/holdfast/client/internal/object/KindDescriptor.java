// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.object;

import io.holdfast.client.inspect.ObjectIdentity;
import io.holdfast.client.inspect.ObjectInfo;
import io.holdfast.client.internal.codec.DynamicCodec;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.object.SharedObject;
import io.holdfast.protocol.v1.Inspection;

/**
 * Describes a kind of shared object to code that handles all kinds.
 *
 * @param <I> the type that describes the state of such an object
 */
public interface KindDescriptor<I extends ObjectInfo> {
    /** Converts the state of an object of this kind from its protobuf form. */
    I info(ObjectIdentity object, Inspection inspection);

    /**
     * Creates the instance for an object of this kind that a reference refers to.
     *
     * @param codec the codec of containers, whose references do not contain the types of the contents
     */
    SharedObject open(ObjectRef object, I info, CommandExecutor executor, DynamicCodec codec);

    /** Creates the instance for an inspected object of this kind. */
    default SharedObject open(Inspection inspection, CommandExecutor executor, DynamicCodec codec) {
        ObjectRef object = new ObjectRef(inspection.getObject(), inspection.getName());
        return open(object, info(Inspections.identity(inspection), inspection), executor, codec);
    }
}
