// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import io.grpc.Status;
import io.holdfast.client.internal.transport.Channels;
import io.holdfast.protocol.v1.Hello;
import io.holdfast.protocol.v1.Member;
import io.holdfast.protocol.v1.NotLeader;
import io.holdfast.protocol.v1.Results;
import io.holdfast.protocol.v1.SessionEnded;
import io.holdfast.protocol.v1.StreamRefused;
import io.holdfast.protocol.v1.Welcome;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks at another node whether the cluster has replaced a silent leader. The client keeps its connection meanwhile,
 * so a leader that is only slow keeps its clients.
 *
 * <p>A check is an attempt to resume the session, which the client abandons after the answer. The cluster handles it
 * like an attempt that has timed out. This class belongs to the session thread and is not thread-safe.
 */
final class SuccessorCheck {
    private final SessionKeeper keeper;
    private final Channels channels;
    private final Connection.Events answers = new Answers();
    private String leader = "";
    private List<String> others = List.of();
    private @Nullable Connection attempt;
    private int turn = ThreadLocalRandom.current().nextInt(); // spreads the clients over the members

    SuccessorCheck(SessionKeeper keeper, Channels channels) {
        this.keeper = keeper;
        this.channels = channels;
    }

    /** Records the node that has accepted the session, and the other members. */
    void follow(Welcome welcome) {
        leader = welcome.getNode();
        others = welcome.getMembersList().stream()
                .filter(member ->
                        !member.getNode().equals(leader) && !member.getAddress().isEmpty())
                .map(Member::getAddress)
                .toList();
    }

    /** Begins a check at the next member, unless one is in progress. */
    void begin(Hello resume) {
        if (attempt != null || others.isEmpty()) {
            return;
        }
        String address = others.get(Math.floorMod(turn++, others.size()));
        try {
            attempt = Connection.open(
                    address,
                    channels,
                    keeper.session(),
                    resume,
                    answers,
                    keeper.options().nanoTime());
        } catch (IllegalArgumentException e) {
            // The search reports an invalid address when it needs it.
        }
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
     * @param successor returns the address of the new leader; empty if the node has reported none
     */
    private void answered(Connection from, Supplier<String> successor) {
        keeper.later(
                () -> {
                    if (from == attempt) {
                        String address = successor.get();
                        end();
                        if (!address.isEmpty()) {
                            keeper.search().moveTo(address);
                        }
                    }
                },
                0);
    }

    /** Returns the address of the leader in a hint; empty unless it has replaced a leader that is still silent. */
    private String successorIn(NotLeader hint, Connection from) {
        boolean isNew = !hint.getLeader().equals(leader) && !keeper.cluster().isOther(hint.getCluster());
        Connection current = keeper.search().welcomed();
        boolean isSilent = current != null && current.lastMessageAt() - from.helloAt() < 0;
        return isNew && isSilent ? hint.getLeaderAddress() : "";
    }

    /** Receives the first frame of a check, on the thread of the transport. */
    private final class Answers implements Connection.Events {
        @Override
        public void welcome(Connection from, Welcome welcome) {
            answered(from, from::address);
        }

        @Override
        public void notLeader(Connection from, NotLeader hint) {
            answered(from, () -> successorIn(hint, from));
        }

        @Override
        public void sessionEnded(Connection from, SessionEnded.Reason reason) {
            answered(from, from::address);
        }

        @Override
        public void refused(Connection from, StreamRefused refused) {
            answered(from, () -> "");
        }

        @Override
        public void broken(Connection from, Status status) {
            answered(from, () -> "");
        }

        @Override
        public void results(Connection from, Results results) {
            // The outcomes stay in the cluster, and the next connection requests them.
        }

        @Override
        public void keepAliveAnswered(Connection from, long nonce) {}

        @Override
        public void ready(Connection from) {}
    }
}
