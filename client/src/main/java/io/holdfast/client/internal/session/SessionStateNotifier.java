// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import io.holdfast.client.internal.concurrent.Callback;
import io.holdfast.client.internal.concurrent.Callbacks;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports changes of the connection state to the listeners on the callback executor, one at a time and in their order.
 * If the application's executor rejects the task, a thread of the client calls the listeners, because they must learn
 * of a lost session.
 */
public final class SessionStateNotifier {
    private static final Logger LOG = LoggerFactory.getLogger(SessionStateNotifier.class);

    private final Callbacks callbacks;
    private final List<SessionStateListener> listeners = new CopyOnWriteArrayList<>();
    private final ConcurrentLinkedQueue<Change> changes = new ConcurrentLinkedQueue<>();
    private final AtomicInteger pendingNotifications = new AtomicInteger();
    private SessionState last = SessionState.LOST;

    private record Change(SessionState now, SessionState before) {}

    public SessionStateNotifier(Callbacks callbacks) {
        this.callbacks = callbacks;
    }

    public void add(SessionStateListener listener) {
        listeners.add(listener);
    }

    public void remove(SessionStateListener listener) {
        listeners.remove(listener);
    }

    /** Reports a state if it differs from the last one. Does not block. */
    synchronized void report(SessionState now) {
        if (now == last || last == SessionState.CLOSED) {
            return;
        }
        LOG.info("connection state changed state={} before={}", now, last);
        changes.add(new Change(now, last));
        last = now;
        if (pendingNotifications.getAndIncrement() == 0) {
            callbacks.execute(new Callback(this::notifyAllListeners, rejection -> notifyAllListeners()));
        }
    }

    /** Returns whether the state is the last one that was reported. */
    synchronized boolean isReported(SessionState state) {
        return last == state;
    }

    /** Reports one change per iteration, so that the counter never exceeds the length of the queue. */
    private void notifyAllListeners() {
        do {
            Change change = changes.poll();
            if (change != null) {
                listeners.forEach(listener -> notify(listener, change));
            }
        } while (pendingNotifications.decrementAndGet() > 0);
    }

    private static void notify(SessionStateListener listener, Change change) {
        try {
            listener.changed(change.now(), change.before());
        } catch (Throwable e) { // continue with the other listeners
            LOG.warn("connection listener failed change={}", change, e);
        }
    }
}
