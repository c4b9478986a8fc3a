// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.registry;

import io.holdfast.client.inspect.ObjectInfo;
import io.holdfast.client.internal.array.ArrayKind;
import io.holdfast.client.internal.barrier.BarrierKind;
import io.holdfast.client.internal.codec.DynamicCodec;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.internal.dict.DictKind;
import io.holdfast.client.internal.event.EventKind;
import io.holdfast.client.internal.latch.LatchKind;
import io.holdfast.client.internal.list.ListKind;
import io.holdfast.client.internal.lock.ConditionKind;
import io.holdfast.client.internal.lock.LockKind;
import io.holdfast.client.internal.namespace.NamespaceKind;
import io.holdfast.client.internal.object.Inspections;
import io.holdfast.client.internal.object.KindDescriptor;
import io.holdfast.client.internal.queue.QueueKind;
import io.holdfast.client.internal.semaphore.SemaphoreKind;
import io.holdfast.client.internal.value.ValueKind;
import io.holdfast.client.object.SharedObject;
import io.holdfast.protocol.v1.Inspection;

/** The registry of all kinds of shared objects. A new kind is registered here, where the compiler requires it. */
public final class ObjectKinds {
    private ObjectKinds() {}

    private static KindDescriptor<?> of(Inspection inspection) {
        return switch (inspection.getStateCase()) {
            case LOCK -> LockKind.KIND;
            case CONDITION -> ConditionKind.KIND;
            case SEMAPHORE -> SemaphoreKind.KIND;
            case BARRIER -> BarrierKind.KIND;
            case EVENT -> EventKind.KIND;
            case LATCH -> LatchKind.KIND;
            case VALUE -> ValueKind.KIND;
            case DICT -> DictKind.KIND;
            case QUEUE -> QueueKind.KIND;
            case LIST -> ListKind.KIND;
            case NAMESPACE -> NamespaceKind.KIND;
            case ARRAY -> ArrayKind.KIND;
            case STATE_NOT_SET ->
                throw new UnsupportedOperationException("Object " + inspection.getObject()
                        + " has a kind that this client does not support. Use a client of the cluster's version.");
        };
    }

    /** Converts the state of an object from its protobuf form. */
    public static ObjectInfo info(Inspection inspection) {
        return of(inspection).info(Inspections.identity(inspection), inspection);
    }

    /** Returns an instance for the object with this id. Asks the cluster for its kind. */
    public static SharedObject open(long id, CommandExecutor executor, DynamicCodec codec) {
        Inspection inspection = executor.query(Inspections.byId(id));
        return open(of(inspection), inspection, executor, codec);
    }

    private static <I extends ObjectInfo> SharedObject open(
            KindDescriptor<I> kind, Inspection inspection, CommandExecutor executor, DynamicCodec codec) {
        ObjectRef object = new ObjectRef(inspection.getObject(), inspection.getName());
        return kind.open(object, kind.info(Inspections.identity(inspection), inspection), executor, codec);
    }
}
