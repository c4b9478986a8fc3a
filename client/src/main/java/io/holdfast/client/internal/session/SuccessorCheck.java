// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import io.grpc.Status;
import io.holdfast.client.internal.transport.Channels;
import io.holdfast.client.internal.transport.ConnectProgress;
import io.holdfast.client.internal.transport.Route;
import io.holdfast.protocol.v1.Hello;
import io.holdfast.protocol.v1.KeepAliveAnswer;
import io.holdfast.protocol.v1.NotLeader;
import io.holdfast.protocol.v1.Notice;
import io.holdfast.protocol.v1.Results;
import io.holdfast.protocol.v1.SessionEnded;
import io.holdfast.protocol.v1.StreamRefused;
import io.holdfast.protocol.v1.Welcome;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Checks at another node whether the cluster has replaced a silent leader. The client keeps its connection meanwhile,
 * so a leader that is only slow keeps its clients.
 *
 * <p>A check is an attempt to resume the session, which the client abandons after the answer. The cluster handles it
 * like an attempt that has timed out. This class belongs to the session thread and is not thread-safe.
 */
final class SuccessorCheck {
    private static final long CONNECT_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /** Round trips of TCP, a relay, TLS and the offer, and one to spare. */
    private static final int CONNECT_ROUND_TRIPS = 5;

    private final SessionKeeper keeper;
    private final Channels channels;
    private final Connection.Events answers = new Answers();
    private String leader = "";
    private @Nullable Connection attempt;

    /** Start of the last answered check, if it has named the same leader. */
    private @Nullable Long confirmedAt;

    private int turn = ThreadLocalRandom.current().nextInt(); // spreads the clients over the members

    SuccessorCheck(SessionKeeper keeper, Channels channels) {
        this.keeper = keeper;
        this.channels = channels;
    }

    /**
     * Begins a check at the next member, unless one is in progress. The whole fleet of a slow leader checks, so checks
     * need a pause then.
     *
     * @param pauseNanos the least time since a check that has named the same leader
     */
    void begin(Hello resume, ClusterRoutes routes, long pauseNanos, long now) {
        if (confirmedAt != null && now - confirmedAt < pauseNanos) {
            return;
        }
        Connection earlier = attempt;
        // Behind a balancer, some routes are silent: those that the client cannot use, or that pass the silent leader.
        if (earlier != null
                && routes.isIndirect()
                && earlier.progress().step() != ConnectProgress.Step.OPEN
                && now - earlier.helloAt() >= connectNanos()) {
            earlier.progress().passOver();
            end();
        }
        List<Route> others = routes.toFollowers();
        if (attempt != null || others.isEmpty()) {
            return;
        }
        leader = routes.leader();
        Route route = others.get(Math.floorMod(turn++, others.size()));
        try {
            attempt = Connection.open(
                    route,
                    channels,
                    keeper.current(),
                    resume,
                    answers,
                    keeper.options().nanoTime());
        } catch (IllegalArgumentException e) {
            // The search reports an invalid address when it needs it.
        }
    }

    private long connectNanos() {
        Lease lease = keeper.current().lease();
        return Math.max(CONNECT_NANOS, lease == null ? 0 : CONNECT_ROUND_TRIPS * lease.roundTripNanos());
    }

    /** Abandons the check in progress, if there is one. */
    void end() {
        Connection ended = attempt;
        attempt = null;
        if (ended != null) {
            ended.abandon("The check has ended");
        }
    }

    /**
     * Passes the first event of a check to the session thread. Each event takes one task, so that the end of the stream
     * cannot overtake the answer.
     *
     * @param action runs if the check is still in progress
     */
    private void answered(Connection from, Runnable action) {
        keeper.later(
                () -> {
                    if (from == attempt) {
                        end();
                        action.run();
                    }
                },
                0);
    }

    /** Follows a hint if its leader has replaced one that is still silent. */
    private void follow(NotLeader hint, Connection from) {
        boolean isNew = !hint.getLeader().equals(leader) && !keeper.cluster().isOther(hint.getCluster());
        Connection current = keeper.search().welcomed();
        boolean isSilent = current != null && current.lastMessageAt() - from.helloAt() < 0;
        if (isNew && isSilent && !hint.getLeaderAddress().isEmpty()) {
            keeper.search().moveTo(from.route(), hint);
        }
        confirmedAt = hint.getLeader().equals(leader) ? from.helloAt() : null;
    }

    /** Receives the first frame of a check, on the thread of the transport. */
    private final class Answers implements Connection.Events {
        @Override
        public void welcome(Connection from, Welcome welcome) {
            answered(from, () -> keeper.search().moveTo(from.route(), null));
        }

        @Override
        public void notLeader(Connection from, NotLeader hint) {
            answered(from, () -> follow(hint, from));
        }

        @Override
        public void sessionEnded(Connection from, SessionEnded.Reason reason) {
            answered(from, () -> keeper.search().moveTo(from.route(), null));
        }

        @Override
        public void refused(Connection from, StreamRefused refused) {
            answered(from, () -> {});
        }

        @Override
        public void broken(Connection from, Status status) {
            answered(from, () -> {});
        }

        @Override
        public void results(Connection from, Results results) {
            // The outcomes stay in the cluster, and the next connection requests them.
        }

        @Override
        public void keepAliveAnswered(Connection from, KeepAliveAnswer answer) {}

        @Override
        public void notice(Connection from, Notice notice) {}

        @Override
        public void ready(Connection from) {}
    }
}
