// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.dict;

import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.session.SessionKeeper;
import io.holdfast.client.internal.session.SessionState;
import io.holdfast.protocol.v1.Value;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The open registrations of a client, at most one for each key. It lets them write again in each new session. */
final class Registrations {
    private final SessionKeeper keeper;
    private final Map<Place, RemoteRegistration> open = new ConcurrentHashMap<>();
    private final AtomicLong lastTag = new AtomicLong();

    /** Key of an entry in a dict. */
    record Place(long dict, Value key) {}

    private Registrations(SessionKeeper keeper) {
        this.keeper = keeper;
    }

    static Registrations of(CommandExecutor executor) {
        return executor.client().state(Registrations.class, () -> {
            Registrations all = new Registrations(executor.client().keeper());
            all.keeper.addListener(all::stateChanged);
            return all;
        });
    }

    /** Returns a registration that has sent nothing yet. */
    RemoteRegistration create(CommandExecutor executor, DictRequests requests, Value key, Value value) {
        Place place = new Place(requests.object().id(), key);
        return new RemoteRegistration(this, executor, requests.boundToSession(lastTag.incrementAndGet()), place, value);
    }

    /** Adds a registration after its first write, and returns the one whose entry it has replaced; null if none. */
    @Nullable
    RemoteRegistration add(Place place, RemoteRegistration registration) {
        return open.put(place, registration);
    }

    void remove(Place place, RemoteRegistration registration) {
        open.remove(place, registration);
    }

    private void stateChanged(SessionState now, SessionState before) {
        if (now == SessionState.CONNECTED) {
            open.values().forEach(RemoteRegistration::renew);
        }
    }
}
