// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.server.config.Endpoint;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;

/**
 * Member of a {@link ScriptedGroup} that the test plays. It has one port for entries and one for the control link. Each
 * port accepts all requests at once, until the test holds it.
 */
public final class ScriptedPeer implements AutoCloseable {
    public final RaftPeer peer;
    public final Port entries = new Port();
    public final List<RequestVoteRequestProto> voteRequests = new CopyOnWriteArrayList<>();

    /** Changes the reply that grants a vote. */
    public volatile UnaryOperator<RequestVoteReplyProto.Builder> vote = reply -> reply;

    final Port control = new Port();

    /** The leader's latest replicator for this member, and its link for entries. */
    volatile Replicator replicator;

    volatile PeerLink link;

    /** Round trip that the leader assumes, however long the test takes to reply. */
    volatile long networkNanos;

    final NetworkDelay delay = new NetworkDelay(System::nanoTime) {
        @Override
        synchronized long nanos() {
            return networkNanos;
        }
    };

    ScriptedPeer(String name) throws IOException {
        peer = RaftPeer.newBuilder()
                .setId(name)
                .setAddress(entries.address().toString())
                .build();
    }

    /** Port of the member. */
    public final class Port {
        private final BlockingQueue<Request> held = new LinkedBlockingQueue<>();
        private final PeerServer server;
        private volatile boolean holds;

        private Port() throws IOException {
            server = new PeerServer(
                    "scripted",
                    ScriptedGroup.ANY_PORT.resolve(),
                    Optional.empty(),
                    (frame, isSender, at) -> receive(frame));
        }

        private CompletableFuture<? extends MessageLite> receive(FrameSocket.Frame frame) throws IOException {
            if (frame.type() == FrameType.VOTE) {
                return CompletableFuture.completedFuture(vote(RequestVoteRequestProto.parseFrom(frame.body())));
            }
            Request request = new Request(frame);
            if (holds) {
                held.add(request);
            } else {
                request.accept();
            }
            return request.reply;
        }

        Endpoint address() {
            return new Endpoint(ScriptedGroup.ANY_PORT.host(), server.port());
        }

        /** Leaves all further requests but votes to the test. */
        public void hold() {
            holds = true;
        }

        boolean hasNext() {
            return !held.isEmpty();
        }

        /** Waits for the next request. */
        Request next() throws InterruptedException {
            Request request = held.poll(ScriptedGroup.PATIENCE.toSeconds(), TimeUnit.SECONDS);
            assertThat(request).as("the next request").isNotNull();
            return request;
        }

        /** Waits for the next request that is not one for the term. */
        public Request nextOfRaft() throws InterruptedException, IOException {
            Request request = next();
            for (; request.type() == FrameType.TERM; request = next()) {
                request.accept();
            }
            return request;
        }
    }

    private RequestVoteReplyProto vote(RequestVoteRequestProto request) {
        voteRequests.add(request);
        return vote.apply(RequestVoteReplyProto.newBuilder()
                        .setTerm(request.getCandidateTerm())
                        .setServerReply(RaftRpcReplyProto.newBuilder()
                                .setReplyId(peer.getId().toByteString())
                                .setSuccess(true)))
                .build();
    }

    /** Request that waits for its reply. */
    public static final class Request {
        private final FrameSocket.Frame frame;
        private final CompletableFuture<MessageLite> reply = new CompletableFuture<>();

        private Request(FrameSocket.Frame frame) {
            this.frame = frame;
        }

        FrameType type() {
            return frame.type();
        }

        public AppendEntriesRequestProto append() throws IOException {
            assertThat(type()).isEqualTo(FrameType.APPEND);
            return AppendEntriesRequestProto.parseFrom(frame.body());
        }

        List<Long> indexes() throws IOException {
            return append().getEntriesList().stream()
                    .map(LogEntryProto::getIndex)
                    .toList();
        }

        InstallSnapshotRequestProto.SnapshotChunkProto chunk() throws IOException {
            assertThat(type()).isEqualTo(FrameType.SNAPSHOT);
            return InstallSnapshotRequestProto.parseFrom(frame.body()).getSnapshotChunk();
        }

        /** Replies with success, and with a term that deposes no leader. */
        public void accept() throws IOException {
            switch (type()) {
                case APPEND -> {
                    TermIndexProto previous = append().getPreviousLog();
                    boolean isRestored = previous.getTerm() == 0 && previous.getIndex() > 0;
                    reply(appendReply()
                            .setResult(AppendResult.SUCCESS)
                            .setFollowerCommit(isRestored ? previous.getIndex() : -1));
                }
                case SNAPSHOT -> reply(InstallSnapshotReplyProto.newBuilder().setResult(InstallSnapshotResult.SUCCESS));
                default -> reply(TermIndexProto.newBuilder()); // has no bytes, like any empty reply
            }
        }

        /** Replies that the entries do not fit, and that the leader must continue at an index. */
        void conflict(long next) throws IOException {
            reply(appendReply().setResult(AppendResult.INCONSISTENCY).setNextIndex(next));
        }

        AppendEntriesReplyProto.Builder appendReply() throws IOException {
            return AppendEntriesReplyProto.newBuilder()
                    .setTerm(append().getLeaderTerm())
                    .setFollowerCommit(-1);
        }

        void reply(MessageLite.Builder message) {
            reply.complete(message.build());
        }

        void fail() {
            reply.completeExceptionally(new IOException("scripted failure"));
        }
    }

    @Override
    public void close() {
        entries.server.close();
        control.server.close();
    }
}
