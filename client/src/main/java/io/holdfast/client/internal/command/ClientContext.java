// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.command;

import io.holdfast.client.internal.session.SessionKeeper;
import io.holdfast.client.object.SharedObject;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The parts of a client that all its {@link CommandExecutor}s share.
 *
 * @param state per-client state of the kinds of objects, by class
 */
public record ClientContext(
        SessionKeeper keeper, CallbackDispatcher callbacks, StaleReads staleReads, Map<Class<?>, Object> state) {
    ClientContext(SessionKeeper keeper, CallbackDispatcher callbacks, StaleReads staleReads) {
        this(keeper, callbacks, staleReads, new ConcurrentHashMap<>());
    }

    /** Returns the only instance of the class within this client, and creates it if it does not exist. */
    public <T> T state(Class<T> type, Supplier<T> creator) {
        return type.cast(state.computeIfAbsent(type, absent -> creator.get()));
    }

    /**
     * Returns whether the other client belongs to the same cluster, so that equal ids refer to the same object. If a
     * cluster has no id, the method compares the addresses that the clients know.
     */
    public boolean sharesClusterWith(ClientContext other) {
        String own = keeper.cluster().id();
        String others = other.keeper.cluster().id();
        if (!own.isEmpty() && !others.isEmpty()) {
            return own.equals(others);
        }
        return keeper == other.keeper || !Collections.disjoint(keeper.addresses(), other.keeper.addresses());
    }

    /** Returns the id of the cluster, or an empty string if it has none. */
    public String clusterId() {
        return keeper.cluster().id();
    }

    /**
     * Returns the id of an object for a command.
     *
     * @throws IllegalArgumentException if the object is in another cluster, where its id refers to another object
     */
    public long idOf(SharedObject object) {
        if (keeper.cluster().isOther(object.clusterId())) {
            throw new IllegalArgumentException("The object " + new ObjectRef(object.id(), object.name())
                    + " is in the cluster " + object.clusterId() + ", not in " + clusterId()
                    + ". Use an object that a client of this cluster has opened.");
        }
        return object.id();
    }
}
