// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.dict;

import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.protocol.v1.Value;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The open registrations of a client, at most one for each key. */
final class Registrations {
    private final Map<Place, RemoteRegistration> open = new ConcurrentHashMap<>();

    /** Key of an entry in a dict. */
    record Place(long dict, Value key) {}

    private Registrations() {}

    static Registrations of(CommandExecutor executor) {
        return executor.client().state(Registrations.class, Registrations::new);
    }

    /** Returns a registration that has sent nothing yet. */
    RemoteRegistration create(CommandExecutor executor, DictRequests requests, Value key, Value value) {
        Place place = new Place(requests.object().id(), key);
        return new RemoteRegistration(this, executor, requests, place, value);
    }

    /** Adds a registration after its first write, and returns the one whose entry it has replaced; null if none. */
    @Nullable
    RemoteRegistration add(Place place, RemoteRegistration registration) {
        return open.put(place, registration);
    }

    void remove(Place place, RemoteRegistration registration) {
        open.remove(place, registration);
    }

    int size() {
        return open.size();
    }
}
