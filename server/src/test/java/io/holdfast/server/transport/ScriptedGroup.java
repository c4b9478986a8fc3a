// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.transport;

import static io.holdfast.server.fixture.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.server.config.Endpoint;
import io.holdfast.server.raft.FileTrees;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.ServerFactory;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.ProtoUtils;
import org.apache.ratis.util.TimeDuration;

/**
 * Group of one real server of Ratis, n1, with the real transport and a {@link RecordingMachine}. The test plays n2 and
 * n3, and n4, which is no member. All timeouts take hours, so nothing happens unless the test causes it.
 */
public final class ScriptedGroup {
    public static final Duration PATIENCE = Duration.ofSeconds(40);
    public static final RaftPeerId SELF = RaftPeerId.valueOf("n1");

    static final Endpoint ANY_PORT = new Endpoint("127.0.0.1", 0);
    private static final TimeDuration NEVER = TimeDuration.valueOf(12, TimeUnit.HOURS);
    private static final String KEY = "group";

    public final RaftGroupId id = RaftGroupId.randomId();
    public final ClientId client = ClientId.randomId();
    public final RecordingMachine machine = new RecordingMachine();
    public final ScriptedPeer n2 = new ScriptedPeer("n2");
    public final ScriptedPeer n3 = new ScriptedPeer("n3");
    public final ScriptedPeer n4 = new ScriptedPeer("n4");
    public final Path data;
    public final RaftProperties settings;
    public RaftServer server;
    public RaftServer.Division division;

    final ScriptedHooks hooks = new ScriptedHooks();
    private final AtomicLong calls = new AtomicLong();

    ScriptedGroup(Path data, RaftProperties settings) throws IOException {
        this.data = data;
        this.settings = settings;
        RaftServerConfigKeys.setStorageDir(
                settings, List.of(data.resolve("raft").toFile()));
        RaftConfigKeys.Rpc.setType(settings, new Rpc());
        RaftServerConfigKeys.Rpc.setTimeoutMin(settings, NEVER);
        RaftServerConfigKeys.Rpc.setTimeoutMax(settings, NEVER.multiply(2));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(settings, NEVER);
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(settings, NEVER);
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(settings, NEVER);
    }

    /** The real transport, whose control links use another port, so that the test can tell the links apart. */
    public static final class Rpc implements RpcType {
        @Override
        public String name() {
            return Rpc.class.getName();
        }

        @Override
        public RpcFactory newFactory(Parameters parameters) {
            ScriptedGroup group = parameters.getNonNull(KEY, ScriptedGroup.class);
            return new ServerFactory() {
                @Override
                public RpcType getRpcType() {
                    return Rpc.this;
                }

                @Override
                public RaftServerRpc newRaftServerRpc(RaftServer server) {
                    return new SocketTransport(server, group.hooks);
                }

                @Override
                public LogAppender newLogAppender(
                        RaftServer.Division server, LeaderState leader, FollowerInfo follower) {
                    ScriptedPeer to = group.peers()
                            .filter(other -> other.peer.getId().equals(follower.getId()))
                            .findFirst()
                            .orElseThrow();
                    to.link = linkTo(to.entries.address());
                    to.replicator = new Replicator(
                            server,
                            leader,
                            follower,
                            group.hooks,
                            SocketRpc.roundsOf(server),
                            to.delay,
                            to.link,
                            linkTo(to.control.address()));
                    return to.replicator;
                }
            };
        }
    }

    static PeerLink linkTo(Endpoint address) {
        return new PeerLink(() -> address, Optional.empty(), (int) PATIENCE.toMillis());
    }

    private Stream<ScriptedPeer> peers() {
        return Stream.of(n2, n3, n4);
    }

    /** Makes the leader send heartbeats every 10 ms. The timeouts of its calls stay long. */
    ScriptedGroup withHeartbeats() {
        RaftServerConfigKeys.Rpc.setTimeoutMin(settings, TimeDuration.valueOf(20, TimeUnit.MILLISECONDS));
        return this;
    }

    /** Starts n1 as a follower. */
    public ScriptedGroup start() throws IOException {
        Parameters parameters = new Parameters();
        parameters.put(KEY, this, ScriptedGroup.class);
        RaftPeer self =
                RaftPeer.newBuilder().setId(SELF).setAddress("127.0.0.1:1").build();
        server = RaftServer.newBuilder()
                .setServerId(SELF)
                .setGroup(RaftGroup.valueOf(id, self, n2.peer, n3.peer))
                .setOption(RaftStorage.StartupOption.RECOVER)
                .setProperties(settings)
                .setParameters(parameters)
                .setStateMachine(machine)
                .build();
        server.start();
        division = server.getDivision(id);
        machine.division = division;
        return this;
    }

    public DivisionInfo info() {
        return division.getInfo();
    }

    public RaftLog log() {
        return division.getRaftLog();
    }

    /** Returns the last entry of the log or the snapshot; null if there is none. */
    public TermIndex last() {
        TermIndex last = log().getLastEntryTermIndex();
        return last == null && machine.snapshot != null ? machine.snapshot.getTermIndex() : last;
    }

    /** Sends n1 the request with which a leader makes it stand for election. Returns whether it stands. */
    public boolean stand(ScriptedPeer leader) throws IOException {
        TermIndexProto last = last() == null ? TermIndexProto.getDefaultInstance() : last().toProto();
        return server.startLeaderElection(StartLeaderElectionRequestProto.newBuilder()
                        .setServerRequest(from(leader))
                        .setLeaderLastEntry(last)
                        .build())
                .getServerReply()
                .getSuccess();
    }

    /** Makes n1 the leader, and waits until it accepts entries. */
    public ScriptedGroup elect() throws IOException {
        assertThat(stand(n2)).as("n1 stands").isTrue();
        eventually("n1 leads", PATIENCE, () -> info().isLeaderReady());
        return this;
    }

    /** Makes n2 the leader of the next term, with one entry. */
    public void depose() throws IOException {
        assertThat(send(entries(last(), info().getCurrentTerm() + 1, 1)).getResult())
                .isEqualTo(AppendResult.SUCCESS);
    }

    public long nextCall() {
        return calls.incrementAndGet();
    }

    /** Appends an entry on n1 as the leader. */
    public CompletableFuture<RaftClientReply> submit(Message message, long call) throws IOException {
        return ((RaftClientAsynchronousProtocol) division)
                .submitClientRequestAsync(RaftClientRequest.newBuilder()
                        .setClientId(client)
                        .setServerId(SELF)
                        .setGroupId(id)
                        .setCallId(call)
                        .setMessage(message)
                        .setType(RaftClientRequest.writeRequestType())
                        .build());
    }

    /** Appends entries of a size on n1 as the leader, without a wait. */
    public void submit(int count, int bytes) throws IOException {
        for (int i = 0; i < count; i++) {
            var _ = submit(Message.valueOf(ByteString.copyFrom(new byte[bytes])), nextCall());
        }
    }

    /** Returns the header of a request to n1. */
    public RaftRpcRequestProto.Builder from(ScriptedPeer sender) {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(sender.peer.getId().toByteString())
                .setReplyId(SELF.toByteString())
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(id));
    }

    /**
     * Returns a request of n2 as the leader of a term, which commits nothing.
     *
     * @param previous the entry before the new ones; null for none
     */
    public AppendEntriesRequestProto.Builder entries(TermIndex previous, long term, int count) {
        AppendEntriesRequestProto.Builder request = AppendEntriesRequestProto.newBuilder()
                .setServerRequest(from(n2))
                .setLeaderTerm(term)
                .setLeaderCommit(-1);
        if (previous != null) {
            request.setPreviousLog(previous.toProto());
        }
        for (int i = 0; i < count; i++) {
            request.addEntriesBuilder()
                    .setTerm(term)
                    .setIndex(previous == null ? i : previous.getIndex() + 1 + i)
                    .getStateMachineLogEntryBuilder()
                    .setClientId(client.toByteString())
                    .setCallId(nextCall());
        }
        return request;
    }

    public AppendEntriesReplyProto send(AppendEntriesRequestProto.Builder request) throws IOException {
        return server.appendEntries(request.build());
    }

    /** Makes n1 append and apply entries of n2. */
    public void commit(long term, int count) throws IOException {
        AppendEntriesRequestProto.Builder request = entries(last(), term, count);
        long index = request.getEntries(count - 1).getIndex();
        send(request.setLeaderCommit(index));
        eventually("n1 applies entry " + index, PATIENCE, () -> info().getLastAppliedIndex() == index);
    }

    void close() throws IOException {
        machine.sync.complete(null);
        // Ratis would wait for up to a second until the thread of its log has noticed the end.
        Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().contains(id + "-SegmentedRaftLogWorker"))
                .forEach(Thread::interrupt);
        if (server != null) {
            server.close();
        }
        peers().forEach(ScriptedPeer::close);
        FileTrees.delete(data);
    }
}
