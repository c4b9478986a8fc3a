// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import static io.holdfast.server.fixture.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.server.config.Endpoint;
import io.holdfast.server.fixture.Configs;
import io.holdfast.server.fixture.Folders;
import io.holdfast.server.metrics.ApplyMetrics;
import io.holdfast.statemachine.Kernel;
import io.holdfast.statemachine.core.ApplyListener;
import io.holdfast.statemachine.log.LogEntry;
import io.holdfast.statemachine.store.RocksStore;
import io.holdfast.statemachine.store.Store;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.MD5FileUtil;
import org.apache.ratis.util.ProtoUtils;

/** Follower with its real transport, whose leader is the test. The follower never starts an election. */
final class ScriptedLeader implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofSeconds(60);
    static final RaftGroupId GROUP = ClusterIds.group("scripted", "1");
    private static final int MARK = 0x48465231;
    private static final int APPEND = 2;
    private static final int SNAPSHOT = 3;
    private static final ClientId CLIENT = ClientId.randomId();

    final RaftNode follower;
    private final List<RaftPeer> peers;
    private final Socket socket;
    private final List<String> fatalErrors = new CopyOnWriteArrayList<>();
    private long repliedAt = System.nanoTime();

    /** Index of the member that leads. */
    int sender;

    /** Starts the follower from a data folder, as a node does. */
    ScriptedLeader(Path data) throws IOException {
        this(data, 3);
    }

    ScriptedLeader(Path data, int members) throws IOException {
        Configs configs = Configs.of("scripted", data, members).electionMin(Duration.ofMinutes(10));
        peers = configs.members().stream()
                .map(member -> PeerIds.peer(
                        PeerIds.of(member.name(), "1"),
                        member.raft().toString(),
                        member.client().toString()))
                .toList();
        LogCheck.run(GROUP, Files.createDirectories(data));
        follower = RaftNode.start(
                configs.node("n2"),
                Optional.empty(),
                new RaftNode.Member(GROUP, peers.get(1).getId(), peers, data),
                () -> Long.MAX_VALUE,
                new RaftObservers(
                        (reason, cause) -> fatalErrors.add(reason),
                        new LeadershipListener() {
                            @Override
                            public void leadershipGained(long term, Kernel kernel, ReplicatedLog log) {}

                            @Override
                            public void leadershipLost(long term) {}
                        },
                        StateListener.NONE,
                        new ApplyMetrics(new SimpleMeterRegistry())));
        Endpoint address = configs.member("n2").raft();
        socket = new Socket(address.host(), address.port());
        socket.setTcpNoDelay(true);
        socket.setSoTimeout((int) PATIENCE.toMillis());
    }

    /** Sends and commits the entries after {@code previous}, and waits until the follower has applied them. */
    void commit(TermIndex previous, long term, long last) throws IOException {
        AppendEntriesRequestProto.Builder request = heartbeat(term, last).setLeaderCommit(last);
        if (previous.getIndex() >= 0) {
            request.setPreviousLog(previous.toProto());
        }
        for (long index = previous.getIndex() + 1; index <= last; index++) {
            request.addEntriesBuilder()
                    .setTerm(term)
                    .setIndex(index)
                    .getStateMachineLogEntryBuilder()
                    .setClientId(CLIENT.toByteString())
                    .setCallId(index)
                    .setLogData(ByteString.copyFrom(entry(index).toByteArray()));
        }
        assertThat(send(request).getResult()).isEqualTo(AppendEntriesReplyProto.AppendResult.SUCCESS);
        awaitApplied(last);
    }

    void awaitApplied(long index) {
        eventually(
                "entry " + index + " is applied",
                PATIENCE,
                () -> follower.info().getLastAppliedIndex() == index);
    }

    /** Returns a request that reports the leader's commit index, and lets the follower commit nothing. */
    AppendEntriesRequestProto.Builder heartbeat(long term, long committed) {
        return AppendEntriesRequestProto.newBuilder()
                .setServerRequest(header().setCallId(Math.max(1, System.nanoTime() - repliedAt)))
                .setLeaderTerm(term)
                .setLeaderCommit(-1)
                .addCommitInfos(ProtoUtils.toCommitInfoProto(peers.get(sender), committed));
    }

    AppendEntriesReplyProto send(AppendEntriesRequestProto.Builder request) throws IOException {
        return AppendEntriesReplyProto.parseFrom(call(APPEND, request.build().toByteArray()));
    }

    /** Writes a snapshot into a folder, and returns the requests that send it, one for each file. */
    List<InstallSnapshotRequestProto> snapshot(TermIndex at, Path folder) throws IOException {
        Path checkpoint = folder.resolve(SnapshotFolder.name(at));
        if (!Files.exists(checkpoint)) {
            try (Store store = RocksStore.open(folder.resolve("store"));
                    Kernel kernel = new Kernel(store)) {
                kernel.apply(at.getIndex(), at.getTerm(), entry(at.getIndex()), ApplyListener.NONE);
                store.checkpoint(checkpoint);
            }
        }
        List<Path> files = Folders.files(checkpoint);
        List<InstallSnapshotRequestProto> requests = new ArrayList<>();
        for (Path file : files) {
            byte[] bytes = Files.readAllBytes(checkpoint.resolve(file));
            InstallSnapshotRequestProto.Builder request = InstallSnapshotRequestProto.newBuilder()
                    .setServerRequest(header())
                    .setLeaderTerm(at.getTerm());
            request.getSnapshotChunkBuilder()
                    .setRequestId("1")
                    .setRequestIndex(requests.size())
                    .setTermIndex(at.toProto())
                    .setDone(requests.size() == files.size() - 1)
                    .addFileChunksBuilder()
                    .setFilename("sm/" + checkpoint.getFileName() + "/" + file)
                    .setFileDigest(ByteString.copyFrom(MD5FileUtil.newMD5().digest(bytes)))
                    .setData(ByteString.copyFrom(bytes))
                    .setDone(true);
            requests.add(request.build());
        }
        return requests;
    }

    void send(List<InstallSnapshotRequestProto> chunks) throws IOException {
        for (InstallSnapshotRequestProto chunk : chunks) {
            call(SNAPSHOT, chunk.toByteArray());
        }
    }

    private static LogEntry entry(long index) {
        return LogEntry.newBuilder().setTimeNanos(index).build();
    }

    private RaftRpcRequestProto.Builder header() {
        return RaftRpcRequestProto.newBuilder()
                .setRequestorId(peers.get(sender).getId().toByteString())
                .setReplyId(peers.get(1).getId().toByteString())
                .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(GROUP));
    }

    private byte[] call(int type, byte[] body) throws IOException {
        DataOutputStream out = new DataOutputStream(socket.getOutputStream());
        out.writeInt(MARK);
        out.writeByte(type);
        out.writeInt(body.length);
        out.write(body);
        DataInputStream in = new DataInputStream(socket.getInputStream());
        assertThat(in.readInt()).isEqualTo(MARK);
        boolean isReply = in.readByte() == 0;
        byte[] reply = in.readNBytes(in.readInt());
        repliedAt = System.nanoTime();
        if (!isReply) {
            throw new IOException(new String(reply, StandardCharsets.UTF_8));
        }
        return reply;
    }

    @Override
    public void close() throws IOException {
        List<String> errors = List.copyOf(fatalErrors);
        socket.close();
        follower.close();
        assertThat(errors).isEmpty();
    }
}
