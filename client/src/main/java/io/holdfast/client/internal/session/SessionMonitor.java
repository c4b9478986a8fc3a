// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import io.holdfast.client.internal.concurrent.Timeouts;
import io.holdfast.client.internal.transport.Channels;
import io.holdfast.protocol.v1.KeepAliveAnswer;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the session periodically. It reports the connection state, leaves a node that does not answer, and replaces a
 * session that has expired. No check runs while the session rests.
 *
 * <p>This class belongs to the session thread and is not thread-safe, except for {@link #answered}.
 */
final class SessionMonitor {
    private static final Logger LOG = LoggerFactory.getLogger(SessionMonitor.class);

    private final SessionKeeper keeper;
    private final LeaderSearch search;
    private final KeepAliveSender keepAlives;
    private final ConnectAttempts attempts;
    private final SessionStateNotifier notifier;
    private final RestAlarm alarm;
    private long lastCheck;
    private long resumedAt;

    /** The next check, if it waits for the end of a rest. */
    private @Nullable Future<?> afterRest;

    SessionMonitor(
            SessionKeeper keeper,
            LeaderSearch search,
            KeepAliveSender keepAlives,
            ConnectAttempts attempts,
            SessionStateNotifier notifier,
            Channels channels) {
        this.alarm = new RestAlarm(channels, () -> keeper.later(this::overdue, 0));
        this.keeper = keeper;
        this.search = search;
        this.keepAlives = keepAlives;
        this.attempts = attempts;
        this.notifier = notifier;
    }

    /** Begins the periodic checks. They end when the client is closed. */
    void start() {
        lastCheck = now();
        tick();
    }

    /** Records that a node has accepted the session now. The silence of an earlier node does not count. */
    void resumed() {
        resumedAt = now();
    }

    /** Continues the session on its former connection, which has answered. */
    void returnedTo(Connection former) {
        resumed();
        keepAlives.resume(former);
        former.session().attach(former);
        former.releaseFrames();
    }

    /** Handles the answer to a keep-alive after the session has, on the thread of the transport. */
    void answered(KeepAliveAnswer answer) {
        long left = answer.getRestMillis() > 0 ? restNanos() : 0;
        if (left > 0) {
            alarm.restBegan(TimeUnit.MILLISECONDS.toNanos(answer.getRestMillis()), left);
        }
        if (!notifier.isReported(SessionState.CONNECTED)) {
            keeper.later(this::checkIfOpen, 0);
        }
    }

    private void checkIfOpen() {
        if (!keeper.isClosing() && keeper.current().lease() != null) {
            check();
        }
    }

    /** Runs the check that has waited for a rest which the leader has not granted. */
    private void overdue() {
        if (afterRest != null) {
            afterRest.cancel(false);
            tick();
        }
    }

    /** Resumes the periodic checks after a rest that has ended early. */
    void restEnded() {
        Future<?> late = afterRest;
        if (late != null) {
            afterRest = null;
            late.cancel(false);
            skipRest();
            tickLater();
        }
    }

    /** Keeps a rest from counting as a silence of the node, or as a suspension of this process. */
    private void skipRest() {
        Lease lease = keeper.current().lease();
        if (lease != null) {
            long end = Math.min(now(), lease.restEnd());
            resumedAt = Math.max(resumedAt, end);
            lastCheck = Math.max(lastCheck, end);
        }
    }

    /** Returns the remaining time of the session's rest; not positive if it has none. */
    private long restNanos() {
        Lease lease = keeper.current().lease();
        return lease == null ? 0 : lease.restEnd() - now();
    }

    private void tick() {
        afterRest = null;
        if (keeper.isClosing()) {
            return;
        }
        try {
            check();
        } finally {
            tickLater();
        }
    }

    /**
     * Schedules the next check, because the session would be lost without it. If memory is exhausted, waits and tries
     * again.
     */
    private void tickLater() {
        try {
            long rest = nanosOfSleep();
            if (rest > 0) {
                keepAlives.rest();
                search.endCheck();
                afterRest = keeper.schedule(this::tick, rest);
            } else {
                keeper.later(this::tick, nanosUntilCheck());
            }
        } catch (OutOfMemoryError e) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
            tickLater();
        }
    }

    /** Returns the remaining time of the rest, or the length of the next one if it was just requested. */
    private long nanosOfSleep() {
        long rest = restNanos();
        return rest <= 0 && keeper.current().isIdle() && keepAlives.continuesRest() ? alarm.expectedRest() : rest;
    }

    /** Returns half an interval of the keep-alives, or less if the leader is silent. */
    private long nanosUntilCheck() {
        long interval = keepAlives.timers().interval();
        Connection connection = search.welcomed();
        long untilSuspicious =
                connection == null ? interval : keepAlives.timers().suspicious() - silenceNanos(connection, now());
        return Math.max(1, untilSuspicious > 0 ? Math.min(interval / 2, untilSuspicious) : interval / 5);
    }

    private long silenceNanos(Connection connection, long now) {
        return now - Math.max(connection.lastMessageAt(), resumedAt);
    }

    /** Checks the session now. */
    void check() {
        skipRest();
        long now = now();
        if (now - lastCheck > 2 * keepAlives.timers().interval()) {
            // This process was suspended. Messages that the node has sent meanwhile are still in the socket's buffer.
            resumedAt = now;
        }
        lastCheck = now;
        search.tick(now);
        Session session = keeper.current();
        Lease lease = session.lease();
        if (lease == null) {
            long timeout = Timeouts.nanos(keeper.options().connectTimeout());
            keeper.cluster().failUnsent(session, attempts, now, timeout);
            return;
        }
        SessionState state = lease.state(now);
        if (state == SessionState.LOST) {
            keeper.lose("the client was disconnected for the whole time to live.");
            return;
        }
        notifier.report(state);
        Connection connection = search.welcomed();
        Connection silent = search.former().silent();
        if (connection != null) {
            check(connection, session, now);
        } else if (silent != null) {
            keepAlives.tickSilent(silent, lease, now);
        }
    }

    private void check(Connection connection, Session session, long now) {
        session.flush(); // sends requests that a thread with too little stack has left
        Throwable fault = session.sendingFault();
        if (fault != null) {
            LOG.warn("sending failed, reconnecting session={}", session.id(), fault);
            search.againFromHere("Sending over it failed");
        } else if (silenceNanos(connection, now) > keepAlives.timers().silence()) {
            LOG.info("node does not answer, trying another one address={}", connection.address());
            search.leaveSilent();
        } else if (keepAlives.isDropped(connection, now, resumedAt)
                && silenceNanos(connection, now) < keepAlives.timers().suspicious()) {
            LOG.info("connection receives nothing, reconnecting address={}", connection.address());
            search.leaveDropped();
        } else if (restNanos() <= 0) {
            keepAlives.tick(now, resumedAt);
            if (silenceNanos(connection, now) >= keepAlives.timers().suspicious() && isUrgent(session)) {
                search.checkSuccessor(keepAlives.timers().confirm());
            } else {
                search.endCheck();
            }
        }
    }

    /**
     * Returns whether a check for a successor is worth a connection. A short pause of the leader must not make an idle
     * fleet connect. Behind a balancer, the search that follows the silence may be too slow.
     */
    private boolean isUrgent(Session session) {
        return !session.isIdle() || keeper.routes().isIndirect();
    }

    private long now() {
        return keeper.options().nanoTime().getAsLong();
    }
}
