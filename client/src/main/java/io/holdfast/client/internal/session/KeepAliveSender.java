// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import io.grpc.Status;
import io.holdfast.client.internal.transport.Channels;
import io.holdfast.client.internal.transport.ConnectProgress;
import io.holdfast.client.internal.transport.Route;
import io.holdfast.protocol.v1.KeepAliveAnswer;
import io.holdfast.protocol.v1.Notice;
import io.holdfast.protocol.v1.SessionKey;
import io.holdfast.protocol.v1.Welcome;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the keep-alives of a session to the leader. It uses a separate connection, because keep-alives would wait
 * behind the data on the connection of the session. It also sends them over the connection of the session while the
 * separate one does not answer, and to test that connection when it is idle. A client without calls uses both in
 * turn. A session that rests has no separate connection, and a quiet one has none during the leader's deferral.
 *
 * <p>This class belongs to the session thread and is not thread-safe.
 */
final class KeepAliveSender {
    private static final Logger LOG = LoggerFactory.getLogger(KeepAliveSender.class);

    /** Least pause after a limit of the node has refused the connection. It may refuse thousands of clients. */
    private static final long REFUSED_MILLIS = 3_000;

    /** Number of failures in a row that count as such a refusal. A full node closes connections without a status. */
    private static final int MANY_FAILURES = 20;

    /** Traffic from which a connection carries data that may delay keep-alives. Its handshakes need less. */
    private static final int QUIET_BYTES = 16 << 10;

    private final SessionKeeper keeper;
    private final Channels channels;
    private final Connection.Events answers;
    private final Backoff backoff = new Backoff();
    private SessionTimers timers = SessionTimers.DEFAULT;
    private boolean hasNotices;
    /** True if the next stream names the leader, because the session's address has led to another node. */
    private boolean triesRelay;

    /** True if the last keep-alive has used the connection of the session. */
    private boolean usedSession;

    /** True if the last keep-alive has not used the separate connection, although that works. */
    private boolean skippedOwn;

    /** True if the separate connection is closed until the session needs it. */
    private boolean isDormant;

    private long lastSent;
    private @Nullable Connection leader;
    private @Nullable KeepAliveConnection stream;
    private boolean known = true;

    /**
     * Creates the sender of a client.
     *
     * @param answers receives the answers to keep-alives
     */
    KeepAliveSender(SessionKeeper keeper, Channels channels, Connection.Events answers) {
        this.keeper = keeper;
        this.channels = channels;
        this.answers = answers;
    }

    SessionTimers timers() {
        return timers;
    }

    void notice(Notice notice) {
        timers = timers.with(notice);
    }

    /**
     * Returns whether the connection of the session has failed without an error. Only a leader that sends notices lets
     * the client tell that from a connection whose keep-alives wait behind data.
     *
     * @param resumedAt as for {@link #tick}
     */
    boolean isDropped(Connection connection, long now, long resumedAt) {
        return hasNotices && Math.min(now - connection.progress().lastBytesAt(), now - resumedAt) > timers.dropped();
    }

    /** Begins to send keep-alives to the node that has accepted the session. Sends the first one immediately. */
    void begin(Connection welcomed, Welcome welcome) {
        end("Another connection was welcomed");
        timers = SessionTimers.of(welcome);
        hasNotices = welcome.getSendsNotices();
        triesRelay = false;
        leader = welcomed;
        known = true;
        backoff.reset();
        open();
        send();
    }

    /** Continues after {@link #end}, with the same connection and timers. The next tick sends a keep-alive. */
    void resume(Connection former) {
        leader = former;
        isDormant = true;
    }

    /** Sends a keep-alive over a connection that the client has left, so that a slow leader keeps the session. */
    void tickSilent(Connection former, Lease lease, long now) {
        if (isDue(now) && former.session().isSenderIdle() && former.isReady()) {
            lastSent = now;
            former.sendKeepAlive(lease.sending(now), false);
        }
    }

    private boolean isDue(long now) {
        return now - lastSent >= timers.interval() * 3 / 4;
    }

    /** Stops the keep-alives after the connection of the session has ended. */
    void end(String why) {
        leader = null;
        closeOwn(why);
    }

    /** Closes the separate connection, because the session rests. */
    void rest() {
        isDormant = true;
        closeOwn("The session rests");
    }

    /** Returns whether a keep-alive has followed the last rest, and the alarm comes no later than a check would. */
    boolean continuesRest() {
        Lease lease = leader == null ? null : leader.session().lease();
        return lease != null && isDormant && lease.awaitsAnswer() && timers.interval() >= 2 * RestAlarm.ANSWER_NANOS;
    }

    private void closeOwn(String why) {
        KeepAliveConnection left = stream;
        stream = null;
        if (left != null) {
            left.abandon(why);
        }
    }

    /**
     * Sends a keep-alive if one is due, and replaces a connection that does not answer.
     *
     * @param resumedAt the time at which this process last continued after a suspension; earlier messages may have been
     *     answered
     */
    void tick(long now, long resumedAt) {
        if (isDormant) {
            open();
        }
        KeepAliveConnection current = stream;
        if (current != null && now - resumedAt > timers.silence() && current.isSilent(now, timers.silence())) {
            current.abandon("It does not answer");
            stream = null;
            reopenLater(current);
        }
        if (isDue(now) || isTestLate(now)) {
            send();
        }
    }

    /** Returns whether a keep-alive that has used only the connection of the session must be repeated over both. */
    private boolean isTestLate(long now) {
        Connection to = leader;
        Lease lease = to == null ? null : to.session().lease();
        return skippedOwn && lease != null && lease.awaitsAnswer() && now - lastSent >= timers.interval() / 4;
    }

    private void send() {
        Connection to = leader;
        if (to == null) {
            return;
        }
        lastSent = now();
        Lease lease = to.session().lease();
        if (lease == null) {
            return;
        }
        long nonce = lease.sending(lastSent);
        if (to.session().awaitsResults() || keeper.isObserved()) {
            to.session().use();
        }
        KeepAliveConnection own = stream;
        boolean isIdle = hasNotices && lastSent - to.progress().lastBytesAt() >= timers.interval();
        boolean ownWorks = own != null && own.isProven() && !own.isSilent(lastSent, timers.interval() / 2);
        skippedOwn = ownWorks && isIdle && !usedSession && timers.confirm() == 0;
        usedSession = !ownWorks || isIdle;
        if (usedSession) {
            to.session().keepAlive(nonce);
        }
        if (own != null && !skippedOwn) {
            own.send(nonce, lastSent);
        }
    }

    private void open() {
        Connection to = leader;
        SessionKey key = to == null ? null : to.session().key();
        if (to == null || key == null || stream != null || !known || keeper.isClosing()) {
            return;
        }
        isDormant = !needsOwn(to);
        if (isDormant) {
            return;
        }
        try {
            Route route = triesRelay ? keeper.routes().toLeader() : to.route();
            stream = KeepAliveConnection.open(channels.forStreams(route, new ConnectProgress()), key, new Posted(to));
        } catch (IllegalArgumentException e) { // the leader's address is not usable, for example with credentials
            if (!triesRelay) {
                throw e;
            }
            triesRelay = false;
            open();
        }
    }

    /** Returns whether the separate connection is worth its cost. It is not for a short call between two rests. */
    private boolean needsOwn(Connection to) {
        if (keeper.deferredNanos() > 0 && to.traffic() < QUIET_BYTES) {
            return false;
        }
        Lease lease = to.session().lease();
        return lease == null || lease.isActive() || to.session().awaitsResults();
    }

    private void reopenLater(KeepAliveConnection ended) {
        if (ended.isProven()) {
            backoff.reset();
        } else {
            triesRelay = !triesRelay;
        }
        openAfter(backoff.failures() < MANY_FAILURES ? backoff.afterFailure() : refusedMillis());
    }

    private static long refusedMillis() {
        return ThreadLocalRandom.current().nextLong(REFUSED_MILLIS, 2 * REFUSED_MILLIS);
    }

    private void openAfter(long millis) {
        Connection of = leader;
        keeper.later(
                () -> {
                    if (leader == of) {
                        open();
                    }
                },
                TimeUnit.MILLISECONDS.toNanos(millis));
    }

    private void broken(KeepAliveConnection broken, Status status) {
        if (broken != stream) {
            return;
        }
        LOG.debug("connection for keep-alives ended status={}", status);
        stream = null;
        if (status.getCode() == Status.Code.UNIMPLEMENTED) {
            known = false; // a node without this call receives keep-alives over the connection of the session
            return;
        }
        send(); // uses the connection of the session now
        if (status.getCode() == Status.Code.RESOURCE_EXHAUSTED) {
            openAfter(refusedMillis());
        } else {
            reopenLater(broken);
        }
    }

    private long now() {
        return keeper.options().nanoTime().getAsLong();
    }

    /** Passes events to the session thread, except answers, which any thread can process. */
    private final class Posted implements KeepAliveConnection.Events {
        private final Connection of;

        Posted(Connection of) {
            this.of = of;
        }

        @Override
        public void ready(KeepAliveConnection ready) {
            keeper.later(
                    () -> {
                        if (ready == stream && !ready.isProven()) {
                            send();
                        }
                    },
                    0);
        }

        @Override
        public void answered(KeepAliveConnection by, KeepAliveAnswer answer) {
            of.answeredElsewhere();
            answers.keepAliveAnswered(of, answer);
        }

        @Override
        public void broken(KeepAliveConnection broken, Status status) {
            keeper.later(() -> KeepAliveSender.this.broken(broken, status), 0);
        }
    }
}
