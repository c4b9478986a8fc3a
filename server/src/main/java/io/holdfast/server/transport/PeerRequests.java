// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.transport;

import com.google.common.util.concurrent.Uninterruptibles;
import io.holdfast.server.tls.PortTls;
import java.io.IOException;
import java.net.ProtocolException;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.util.ProtoUtils;

/** Passes the requests of other nodes to Ratis. Safe for any thread. */
final class PeerRequests implements PeerServer.Handler {
    private static final long WRITE_WAIT_MILLIS = 1_000;

    private final RaftServer server;
    private final TransportHooks hooks;

    /**
     * Permit of the request that changes the log. Requests of two connections overlap after a timeout or an election,
     * and Ratis checks and appends entries in separate steps.
     */
    private final Semaphore writing = new Semaphore(1);

    PeerRequests(RaftServer server, TransportHooks hooks) {
        this.server = server;
        this.hooks = hooks;
    }

    @Override
    public CompletableFuture<? extends MessageLite> handle(
            FrameSocket.Frame request, Predicate<String> isSender, OptionalLong repliedAt) throws IOException {
        return request.type() == FrameType.TERM // needs no lock of Ratis
                ? dispatch(request, isSender, repliedAt)
                : hooks.admit(() -> dispatch(request, isSender, repliedAt));
    }

    private CompletableFuture<? extends MessageLite> dispatch(
            FrameSocket.Frame request, Predicate<String> isSender, OptionalLong repliedAt) throws IOException {
        byte[] body = request.body();
        Sender from = new Sender(isSender);
        return switch (request.type()) {
            case APPEND ->
                append(
                        from.sent(
                                AppendEntriesRequestProto.parseFrom(body), AppendEntriesRequestProto::getServerRequest),
                        repliedAt);
            case SNAPSHOT ->
                CompletableFuture.completedFuture(install(from.sent(
                        InstallSnapshotRequestProto.parseFrom(body), InstallSnapshotRequestProto::getServerRequest)));
            case VOTE ->
                CompletableFuture.completedFuture(vote(
                        from.sent(RequestVoteRequestProto.parseFrom(body), RequestVoteRequestProto::getServerRequest)));
            case START_ELECTION ->
                CompletableFuture.completedFuture(stand(from.sent(
                        StartLeaderElectionRequestProto.parseFrom(body),
                        StartLeaderElectionRequestProto::getServerRequest)));
            case TERM ->
                CompletableFuture.completedFuture(
                        term(from.sent(RaftRpcRequestProto.parseFrom(body), header -> header)));
            case REPLY, FAILURE -> throw new ProtocolException("not a request: " + request.type());
        };
    }

    /** Other end of a connection. A CA may also issue certificates to programs that are no nodes. */
    private final class Sender {
        private final Predicate<String> isNamed;

        Sender(Predicate<String> isNamed) {
            this.isNamed = isNamed;
        }

        /** Returns the request, if its sender is a node of this cluster that the certificate names. */
        <R> R sent(R request, Function<R, RaftRpcRequestProto> headerOf) throws IOException {
            if (hooks.tls().isEmpty()) {
                return request;
            }
            PortTls tls = hooks.tls().orElseThrow();
            RaftRpcRequestProto header = headerOf.apply(request);
            String peer = header.getRequestorId().toStringUtf8();
            String node = peer.substring(0, Math.max(0, peer.indexOf('~')));
            if (!isNamed.test(node)) {
                throw tls.refuseSender("the Raft certificate of the sender must have its name '" + node
                        + "' as its common name or as a DNS name");
            }
            if (!hooks.isConfigured(node) && !isMember(peer)) {
                throw tls.refuseSender(
                        "the sender '" + node + "' is no member; add it to the configuration of this node");
            }
            return request;
        }

        private boolean isMember(String peer) throws IOException {
            for (RaftGroupId group : server.getGroupIds()) {
                if (server.getDivision(group).getRaftConf().getPeer(RaftPeerId.valueOf(peer)) != null) {
                    return true;
                }
            }
            return false;
        }
    }

    /**
     * Returns the receiver of a request. Ratis does not check it, but a replaced node has the address of its
     * predecessor.
     */
    private RaftServer.Division receiver(RaftRpcRequestProto header) throws IOException {
        if (!header.getReplyId().equals(server.getId().toByteString())) {
            throw new IOException("the request is for " + header.getReplyId().toStringUtf8() + ", but this node is "
                    + server.getId());
        }
        return server.getDivision(ProtoUtils.toRaftGroupId(header.getRaftGroupId()));
    }

    /**
     * Appends entries, and reports the leader's commit index with a time at which the request did not exist yet.
     *
     * <p>The time of its arrival does not serve, because a request may wait in the network, or until this process
     * continues. So the call id has the nanoseconds from the previous reply on the connection until the leader created
     * the request. The timeout has the result of {@link Replicator#unconfirmedNanos}. Leaders of earlier releases
     * send 0 in both.
     */
    private CompletableFuture<AppendEntriesReplyProto> append(AppendEntriesRequestProto request, OptionalLong repliedAt)
            throws IOException {
        long arrivedAt = System.nanoTime();
        RaftRpcRequestProto header = request.getServerRequest();
        RaftServer.Division receiver = receiver(header);
        CompletableFuture<AppendEntriesReplyProto> reply = append(request, receiver.getRaftLog());
        long unconfirmed = header.getTimeoutMs();
        if (repliedAt.isPresent()
                && unconfirmed != Replicator.NEVER_CONFIRMED
                && request.getLeaderTerm() == receiver.getInfo().getCurrentTerm()) {
            long delay = header.getCallId() == 0 ? 0 : arrivedAt - repliedAt.getAsLong() - header.getCallId();
            long at = arrivedAt - Math.max(0, delay);
            for (CommitInfoProto info : request.getCommitInfosList()) {
                if (info.getServer().getId().equals(header.getRequestorId())) {
                    hooks.leaderReported(request.getLeaderTerm(), info.getCommitIndex(), at, at - unconfirmed);
                }
            }
        }
        return reply;
    }

    private CompletableFuture<AppendEntriesReplyProto> append(AppendEntriesRequestProto request, RaftLog log)
            throws IOException {
        if (request.getEntriesCount() == 0) {
            return server.appendEntriesAsync(request);
        }
        hooks.beforeEntries(request.getEntriesCount(), request.getSerializedSize());
        beginWrite();
        try {
            return server.appendEntriesAsync(request)
                    .thenApply(reply -> synced(reply, log.getFlushIndex()))
                    .whenComplete((reply, failure) -> writing.release());
        } catch (IOException | RuntimeException e) {
            writing.release();
            throw e;
        }
    }

    /**
     * Fails a reply that confirms entries before they are synced. Ratis does not wait for entries that its log already
     * has.
     */
    static AppendEntriesReplyProto synced(AppendEntriesReplyProto reply, long flushIndex) {
        if (reply.getMatchIndex() > flushIndex) {
            throw new IllegalStateException("entry " + reply.getMatchIndex() + " is not synced yet");
        }
        return reply;
    }

    private InstallSnapshotReplyProto install(InstallSnapshotRequestProto request) throws IOException {
        RaftServer to = receiver(request.getServerRequest()).getRaftServer();
        beginWrite();
        try {
            return hooks.receiveChunk(request.getSnapshotChunk().getRequestId(), () -> to.installSnapshot(request));
        } finally {
            writing.release();
        }
    }

    private void beginWrite() throws IOException {
        if (!Uninterruptibles.tryAcquireUninterruptibly(writing, Duration.ofMillis(WRITE_WAIT_MILLIS))) {
            throw new IOException("the node still writes an earlier request");
        }
    }

    private RequestVoteReplyProto vote(RequestVoteRequestProto request) throws IOException {
        return hooks.receiveVote(request, receiver(request.getServerRequest()).getRaftServer()::requestVote);
    }

    private StartLeaderElectionReplyProto stand(StartLeaderElectionRequestProto request) throws IOException {
        RaftServer to = receiver(request.getServerRequest()).getRaftServer();
        hooks.beforeForcedElection();
        return to.startLeaderElection(request);
    }

    private TermIndexProto term(RaftRpcRequestProto request) throws IOException {
        return TermIndexProto.newBuilder()
                .setTerm(receiver(request).getInfo().getCurrentTerm())
                .setIndex(hooks.hasRoom() ? FrameType.HAS_ROOM : 0)
                .build();
    }
}
