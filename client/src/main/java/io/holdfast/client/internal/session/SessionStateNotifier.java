// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import io.holdfast.client.internal.concurrent.Callbacks;
import io.holdfast.client.internal.concurrent.Owner;
import io.holdfast.client.internal.concurrent.SerialTask;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports changes of the connection state. Each listener gets them one at a time and in their order, from a queue of
 * its own, so that it delays no other listener.
 */
public final class SessionStateNotifier {
    private static final Logger LOG = LoggerFactory.getLogger(SessionStateNotifier.class);

    /** Changes that wait for one listener. Above this number, it misses the oldest ones. */
    private static final int MOST_CHANGES = 4_096;

    private final Callbacks callbacks;
    private final List<Recipient> recipients = new CopyOnWriteArrayList<>();
    private volatile Runnable whenObserved = () -> {};
    private SessionState last = SessionState.LOST;

    private record Change(SessionState now, SessionState before) {}

    public SessionStateNotifier(Callbacks callbacks) {
        this.callbacks = callbacks;
    }

    public void add(SessionStateListener listener) {
        recipients.add(new Recipient(listener, false));
        whenObserved.run();
    }

    /** Adds a listener that needs no timely report of a suspension. */
    void addPassive(SessionStateListener listener) {
        recipients.add(new Recipient(listener, true));
    }

    /** Returns whether any listener is not passive. */
    boolean isObserved() {
        return !recipients.isEmpty() && recipients.stream().anyMatch(each -> !each.isPassive);
    }

    /** Sets the action that follows each {@link #add}. */
    void whenObserved(Runnable action) {
        whenObserved = action;
    }

    public void remove(SessionStateListener listener) {
        recipients.stream()
                .filter(each -> each.listener.equals(listener))
                .findFirst()
                .ifPresent(recipients::remove);
    }

    /** Reports a state if it differs from the last one. Does not block. */
    synchronized void report(SessionState now) {
        if (now == last || last == SessionState.CLOSED) {
            return;
        }
        LOG.info("connection state changed state={} before={}", now, last);
        Change change = new Change(now, last);
        last = now;
        recipients.forEach(recipient -> recipient.add(change));
    }

    /** Returns whether the state is the last one that was reported. */
    synchronized boolean isReported(SessionState state) {
        return last == state;
    }

    private final class Recipient {
        final SessionStateListener listener;
        final boolean isPassive;
        private final Queue<Change> changes = new LinkedBlockingQueue<>(MOST_CHANGES);
        private final SerialTask task = new SerialTask(callbacks::callListener, this::deliver);

        Recipient(SessionStateListener listener, boolean isPassive) {
            this.isPassive = isPassive;
            this.listener = listener;
        }

        void add(Change change) {
            while (!changes.offer(change)) {
                changes.poll();
            }
            task.signal();
        }

        private void deliver() {
            for (Change change = changes.poll(); change != null && recipients.contains(this); change = changes.poll()) {
                report(change);
            }
        }

        private void report(Change change) {
            try {
                Owner.runApart(() -> listener.changed(change.now(), change.before()));
            } catch (Throwable e) { // continue with the next change
                LOG.warn("connection listener failed change={}", change, e);
            }
        }
    }
}
