// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.lifecycle;

import io.holdfast.client.internal.command.ClientContext;
import io.holdfast.client.internal.session.SessionKeeper;
import io.holdfast.client.internal.session.SessionState;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Passes the reconnections and the end of a client to each {@link Healing}. This class is thread-safe. */
final class Supervisor {
    private final Set<Healing> running = ConcurrentHashMap.newKeySet();
    private volatile boolean isClosed;

    private Supervisor() {}

    static Supervisor of(ClientContext client) {
        return client.state(Supervisor.class, () -> {
            Supervisor supervisor = new Supervisor();
            client.keeper().addListener((now, before) -> {
                if (now == SessionState.CONNECTED) {
                    supervisor.running.forEach(Healing::wake);
                }
            });
            client.keeper().whenEnded(() -> client.callbacks().ownThreads().execute(supervisor::close));
            return supervisor;
        });
    }

    void add(Healing healing) {
        running.add(healing);
        if (isClosed) { // checked last, so that either this method or close() ends it
            healing.end(SessionKeeper.closedException());
        }
    }

    void remove(Healing healing) {
        running.remove(healing);
    }

    private void close() {
        isClosed = true;
        running.forEach(healing -> healing.end(SessionKeeper.closedException()));
    }
}
