// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.transport;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.net.ProtocolException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionReplyProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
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
    public CompletableFuture<? extends MessageLite> handle(FrameSocket.Frame request) throws IOException {
        byte[] body = request.body();
        return switch (request.type()) {
            case APPEND -> append(AppendEntriesRequestProto.parseFrom(body));
            case SNAPSHOT -> CompletableFuture.completedFuture(install(InstallSnapshotRequestProto.parseFrom(body)));
            case VOTE -> CompletableFuture.completedFuture(vote(RequestVoteRequestProto.parseFrom(body)));
            case START_ELECTION ->
                CompletableFuture.completedFuture(stand(StartLeaderElectionRequestProto.parseFrom(body)));
            case TERM -> CompletableFuture.completedFuture(term(RaftRpcRequestProto.parseFrom(body)));
            case REPLY, FAILURE -> throw new ProtocolException("not a request: " + request.type());
        };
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

    private CompletableFuture<AppendEntriesReplyProto> append(AppendEntriesRequestProto request) throws IOException {
        RaftLog log = receiver(request.getServerRequest()).getRaftLog();
        if (request.getEntriesCount() == 0) {
            return server.appendEntriesAsync(request);
        }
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
            return to.installSnapshot(request);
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
        return receiver(request.getServerRequest()).getRaftServer().startLeaderElection(request);
    }

    private TermIndexProto term(RaftRpcRequestProto request) throws IOException {
        return TermIndexProto.newBuilder()
                .setTerm(receiver(request).getInfo().getCurrentTerm())
                .build();
    }
}
