// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import io.grpc.Status;
import io.holdfast.client.internal.transport.Channels;
import io.holdfast.client.internal.transport.ConnectProgress;
import io.holdfast.client.internal.transport.Route;
import io.holdfast.protocol.v1.NotLeader;
import io.holdfast.protocol.v1.Notice;
import io.holdfast.protocol.v1.Welcome;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the leader, and holds the only connection of the session, which is either an attempt or a connection to the
 * leader.
 *
 * <p>There is one attempt at a time, with a time limit, so that a node that does not answer cannot block the search.
 * This class belongs to the session thread and is not thread-safe.
 */
final class LeaderSearch {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderSearch.class);

    private static final long OVERDUE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final SessionKeeper keeper;
    private final SessionOptions options;
    private final Channels channels;
    private final Connection.Events events;
    private final LeaderCandidates candidates;
    private final Backoff backoff = new Backoff();
    private final ConnectAttempts attempts;
    private final SuccessorCheck successor;
    private final HelloLimits limits;
    private final FormerConnection former = new FormerConnection();
    private @Nullable Connection connection;
    private boolean welcomed;
    /** Time at which the last attempt began, or the next one is due. */
    private long attemptAt;

    LeaderSearch(
            SessionKeeper keeper,
            SessionOptions options,
            Channels channels,
            Connection.Events events,
            ConnectAttempts attempts) {
        this.keeper = keeper;
        this.attempts = attempts;
        this.options = options;
        this.channels = channels;
        this.events = events;
        this.limits = new HelloLimits(keeper);
        this.successor = new SuccessorCheck(keeper, channels);
        this.candidates = new LeaderCandidates(options.addresses());
    }

    /** Returns whether this is the current connection. Events of other connections are ignored. */
    boolean isCurrent(Connection candidate) {
        return candidate == connection;
    }

    /** Returns the connection to the leader, or null if there is none. */
    @Nullable
    Connection welcomed() {
        return welcomed ? connection : null;
    }

    FormerConnection former() {
        return former;
    }

    ClusterRoutes routes() {
        return candidates.routes();
    }

    /** Begins an attempt at the next address, unless there is already a connection or an attempt. */
    void seek() {
        if (keeper.isClosed() || connection != null || returnToFormer()) {
            return;
        }
        attemptAt = now();
        Route route = candidates.next(now());
        Session session = keeper.current();
        welcomed = false;
        Connection attempt;
        try {
            attempt = Connection.open(route, channels, session, Hellos.of(keeper), events, options.nanoTime());
        } catch (IllegalArgumentException e) {
            unusable(route, String.valueOf(e.getMessage()));
            return;
        }
        attempts.begin(attempt.address(), attempt.progress());
        awaitAnswer(attempt);
        connection = attempt;
    }

    /**
     * Ends the search if the former connection has answered. This waits for the end of an attempt, because its {@code
     * Hello} may be about to replace that connection.
     */
    private boolean returnToFormer() {
        Connection answered = keeper.isClosing() ? null : former.takeIfAnswered();
        if (answered == null) {
            return false;
        }
        LOG.info("node answers again, returning to it address={}", answered.address());
        connection = answered;
        found();
        candidates.endSearch();
        keeper.monitor().returnedTo(answered);
        return true;
    }

    private void found() {
        welcomed = true;
        limits.stop();
        attempts.reset();
        limits.welcomed();
    }

    private void awaitAnswer(Connection attempt) {
        int rounds = backoff.failures() / Math.max(2, 2 * candidates.all().size());
        limits.restart(attempt, rounds, () -> timedOut(attempt));
    }

    /** Handles a notice of the leader. Before {@code Welcome}, it reports that {@code Hello} waits for the log. */
    void notice(Connection from, Notice notice) {
        candidates.learn(notice.getMembersList());
        if (!welcomed) {
            awaitAnswer(from);
        }
    }

    /** Checks whether another node has replaced the leader, and moves there if so; see {@link SuccessorCheck#begin}. */
    void checkSuccessor(long pauseNanos) {
        successor.begin(Hellos.of(keeper), routes(), pauseNanos, now());
    }

    /** Ends that check, because the leader has answered. */
    void endCheck() {
        successor.end();
    }

    /**
     * Leaves the leader for its successor.
     *
     * @param source the route to the node that has answered the check
     * @param hint its answer; null if it leads itself
     */
    void moveTo(Route source, @Nullable NotLeader hint) {
        LOG.info(
                "leader was replaced, moving to its successor address={}",
                hint == null ? source : hint.getLeaderAddress());
        leaveSuspect("It was replaced");
        candidates.reached(source);
        if (hint == null) {
            candidates.hint(source);
        } else {
            candidates.reported(hint.getLeaderAddress(), source, hint.getRelays(), now());
        }
        seekAfter(0);
    }

    /** Handles an invalid address that the cluster has reported. The configured addresses were checked before. */
    private void unusable(Route route, String why) {
        String address = route.toString();
        attempts.begin(address, new ConnectProgress());
        if (attempts.end(address, why)) {
            LOG.warn("invalid node address address={} reason={}", address, why);
        }
        candidates.suspect(route, now());
        seekLater();
    }

    private void timedOut(Connection attempt) {
        if (isCurrent(attempt) && !welcomed) {
            LOG.debug("{} does not answer", attempt);
            attempts.endUnanswered(attempt.address(), attempt.progress());
            leaveSuspect("It did not answer");
            seekLater();
        }
    }

    void welcome(Welcome welcome) {
        Connection leader = connection;
        if (leader != null) {
            former.close("Another connection was welcomed");
            found();
            candidates.welcomed(leader.route(), welcome);
        }
    }

    /**
     * Handles the answer of a node that is not the leader. Continues with the leader's address, if the node has
     * reported it.
     */
    void notLeader(Connection from, NotLeader notLeader) {
        if (keeper.cluster().isOther(notLeader.getCluster())) {
            otherCluster(from, notLeader.getCluster());
            return;
        }
        candidates.learn(notLeader.getMembersList());
        if (routes().isReplacedBy(notLeader.getLeader())) {
            former.giveUp();
        }
        limits.notLeader(from, notLeader);
        String seen = "the node " + ConnectAttempts.leaderText(notLeader);
        attempts.end(from.address(), seen, notLeader.getCluster(), notLeader.getLeaderAddress());
        leave("It does not lead");
        if (!candidates.reported(notLeader.getLeaderAddress(), from.route(), notLeader.getRelays(), now())) {
            from.progress().passOver();
        }
        seekAfter(candidates.hasHint(now()) ? backoff.afterHint() : backoff.afterFailure());
    }

    /**
     * Leaves a node of another cluster. The client's cluster may still answer at the other addresses. But if the other
     * cluster uses the addresses of a majority of the members, the client's cluster cannot elect a leader any more.
     */
    private void otherCluster(Connection from, String other) {
        if (attempts.end(from.address(), "a node of another cluster answers, " + other, other, "")) {
            LOG.warn(
                    "node belongs to another cluster address={} node-cluster={} client-cluster={}",
                    from.address(),
                    other,
                    keeper.cluster().id());
        }
        leaveSuspect("It belongs to another cluster");
        if (attempts.hasMajority(other, candidates.members())) {
            keeper.replacedBy(other);
        }
        seekLater();
    }

    /**
     * Records that a node has refused the stream.
     *
     * @return whether the result differs from that of the previous attempt at this address
     */
    boolean refused(Connection from, String detail) {
        if (!welcomed) {
            from.progress().passOver();
        }
        return attempts.end(from.address(), "the node refused the session: " + detail);
    }

    /** Returns whether an attempt at each known address has failed since the last connection to the leader. */
    boolean hasTriedAll() {
        return attempts.haveEndedAt(candidates.all());
    }

    /**
     * Handles the end of a connection. If it was established for some time, tries the same node again first. A node
     * that has failed refuses the connection immediately.
     */
    void broken(Connection from, Status status) {
        LOG.debug("{} broke", from);
        limits.broken(from);
        if (!welcomed) {
            attempts.end(
                    from.address(), channels.failure(status, from.progress().step()));
        }
        former.attemptFailed(from);
        if (backoff.resetIfLasted(now() - from.helloAt()) && welcomed) {
            againFromHere("It broke");
        } else {
            boolean wasWelcomed = welcomed;
            leaveSuspect("It broke");
            if (wasWelcomed && routes().isIndirect()) {
                candidates.returnToLeader();
            }
            seekLater();
        }
    }

    /** Replaces the connection by a new one to the same node. */
    void againFromHere(String why) {
        Connection left = connection;
        if (welcomed) {
            candidates.returnToLeader();
        } else if (left != null) {
            candidates.hint(left.route());
        }
        leave(why);
        seekAfter(0);
    }

    /** Connects again to a leader that has ended the stream. Other nodes could use up the grace period. */
    void returnToLeader() {
        candidates.returnToLeader();
        leave("It ended the stream");
        seekLater();
    }

    /** Leaves a leader that does not answer, and tries another node immediately. */
    void leaveSilent() {
        suspect();
        leave("It does not answer", true);
        seekAfter(0);
    }

    /** Replaces a connection that receives nothing. It may only wait for a busy thread of the leader. */
    void leaveDropped() {
        candidates.returnToLeader();
        leave("It receives nothing", true);
        seekAfter(0);
    }

    void seekLater() {
        seekAfter(backoff.afterFailure());
    }

    /**
     * Begins an attempt that is overdue, because an error on this thread, for example exhausted memory, must not end
     * the search.
     */
    void tick(long now) {
        if (connection == null && now - attemptAt > OVERDUE_NANOS) {
            seek();
        }
    }

    private void seekAfter(long delayMillis) {
        attemptAt = now() + TimeUnit.MILLISECONDS.toNanos(delayMillis);
        if (delayMillis == 0) {
            seek();
        } else {
            keeper.later(this::seek, TimeUnit.MILLISECONDS.toNanos(delayMillis));
        }
    }

    private void leaveSuspect(String why) {
        suspect();
        leave(why);
    }

    private void suspect() {
        Connection left = connection;
        if (left != null) {
            left.progress().passOver();
            candidates.suspect(left.route(), now());
            if (!isOpen(left)) {
                candidates.notReached(left.route(), now());
            }
        }
    }

    private static boolean isOpen(Connection connection) {
        return connection.progress().step() == ConnectProgress.Step.OPEN;
    }

    /** Stops using the connection, if there is one. Requests wait for the next one. */
    void leave(String why) {
        leave(why, false);
    }

    private void leave(String why, boolean isSilent) {
        Connection left = connection;
        boolean wasLeader = welcomed;
        connection = null;
        welcomed = false;
        limits.stop();
        successor.end();
        if (left == null) {
            return;
        }
        keeper.stopKeepAlives(why);
        left.session().detach();
        if (wasLeader) {
            former.keep(left, isSilent);
            candidates.disconnected(now());
            var _ = backoff.resetIfLasted(now() - left.helloAt());
        } else {
            if (isOpen(left)) {
                candidates.reached(left.route());
            }
            left.abandon(why);
        }
    }

    private long now() {
        return options.nanoTime().getAsLong();
    }
}
