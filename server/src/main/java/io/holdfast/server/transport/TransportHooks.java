// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.transport;

import io.holdfast.server.config.Endpoint;
import io.holdfast.server.tls.PortTls;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.util.function.CheckedSupplier;

/** Decisions and reports that the transport leaves to the node. Implementations must be safe for any thread. */
public interface TransportHooks {
    /** Handler of vote requests: the server that answers them, or the link that sends them. */
    interface VoteRequests {
        /** Returns the reply to a request. */
        RequestVoteReplyProto request(RequestVoteRequestProto request) throws IOException;
    }

    /** Returns the address on which this node accepts other nodes. */
    Endpoint listenAddress();

    /** Returns the TLS of the connections between nodes; empty if they have none. */
    Optional<PortTls> tls();

    /** Returns whether the configuration file has a node with that name. */
    boolean isConfigured(String node);

    /** Returns the address at which this node reaches a peer. */
    Endpoint addressOf(RaftPeer peer);

    /** Passes this node's request for a vote to the link, or throws if the node may not be elected. */
    RequestVoteReplyProto sendVote(RequestVoteRequestProto request, VoteRequests link) throws IOException;

    /** Passes another node's request for a vote to the server, or throws if this node may not vote for it. */
    RequestVoteReplyProto receiveVote(RequestVoteRequestProto request, VoteRequests server) throws IOException;

    /** Prepares for an election that the leader has requested, or throws if this node may not be elected. */
    default void beforeForcedElection() throws IOException {}

    /** Returns the milliseconds for which a candidate waits for a vote. */
    default int voteMillis() {
        return 0;
    }

    /** Returns whether this node must send nothing more as the leader of a term. It does not block. */
    default boolean hasResigned(long term) {
        return false;
    }

    /** Runs a request of another node that can wait for the disk, or throws if too many wait. */
    default <T> T admit(CheckedSupplier<T, IOException> request) throws IOException {
        return request.get();
    }

    /** Throws if this node must not accept these entries from the leader. It may wait before that. */
    default void beforeEntries(int entries, int bytes) throws IOException {}

    /**
     * Reports that the leader of a term had this commit index at a {@link System#nanoTime} of this node, or later.
     *
     * @param confirmedAt a time of the same clock at which no later leader existed
     */
    void leaderReported(long term, long committed, long nanos, long confirmedAt);

    /**
     * Returns the latest {@link System#nanoTime} at which a majority was in the term of this leader; empty if none.
     *
     * @param others all voters but this node
     */
    OptionalLong majorityAt(long term, List<RaftPeerId> others, long nowNanos);

    /** Reports that a follower was in a term at a {@link System#nanoTime} of this node, or later. */
    void followerReported(RaftPeerId follower, long term, long nanos);

    /** Returns whether this node knows that its disk is not low. It does not block. */
    default boolean hasRoom() {
        return false;
    }

    /** Reports the result of {@link #hasRoom} on a follower; false if a request has failed. It does not block. */
    default void roomReported(RaftPeerId follower, boolean hasRoom) {}

    /**
     * Reports that this node begins to send the snapshot with an index.
     *
     * @param isChecking returns whether the follower checks the received files; it answers no request meanwhile
     */
    void sendingSnapshot(FollowerInfo follower, long index, BooleanSupplier isChecking);

    /** Passes a chunk of an attempt to install a snapshot to the server. Calls do not overlap. */
    default <T> T receiveChunk(String attempt, CheckedSupplier<T, IOException> server) throws IOException {
        return server.get();
    }

    /** Returns the receiver of the nanoseconds from sending entries to a peer until its reply. */
    LongConsumer roundTrips(RaftPeerId peer);
}
