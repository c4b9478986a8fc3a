// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.object;

import io.holdfast.client.inspect.ObjectInfo;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.object.SharedObject;
import org.jspecify.annotations.Nullable;

/**
 * Base class of shared objects.
 *
 * @param <I> the type that describes the state of the object
 */
public abstract class RemoteObject<I extends ObjectInfo> implements SharedObject {
    protected final ObjectRef object;
    protected final CommandExecutor executor;
    private final KindDescriptor<I> kind;

    protected RemoteObject(ObjectRef object, CommandExecutor executor, KindDescriptor<I> kind) {
        this.object = object;
        this.executor = executor;
        this.kind = kind;
    }

    @Override
    public final long id() {
        return object.id();
    }

    @Override
    public final String clusterId() {
        return executor.client().clusterId();
    }

    @Override
    public final String name() {
        return object.name();
    }

    @Override
    public I inspect() {
        return executor.query(Inspections.of(object.id(), kind));
    }

    /** Returns the key of the part that this instance stands for; empty for the whole object. */
    protected String part() {
        return "";
    }

    /** Returns whether the other object is an instance for the same object of the cluster. */
    @Override
    public final boolean equals(@Nullable Object other) {
        return other instanceof RemoteObject<?> remote
                && object.id() == remote.object.id()
                && part().equals(remote.part())
                && executor.client().sharesClusterWith(remote.executor.client());
    }

    @Override
    public final int hashCode() {
        return Long.hashCode(object.id()) ^ part().hashCode();
    }
}
