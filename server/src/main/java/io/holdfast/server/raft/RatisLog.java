// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import io.holdfast.server.transport.SocketRpc;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;

/** Appends batches to the Raft log of this node, in the same process. */
final class RatisLog implements ReplicatedLog {
    private final RaftServer.Division division;
    /** A new id for each log: Ratis answers a known pair of client and call from its cache. */
    private final ClientId clientId = ClientId.randomId();

    private final AtomicLong calls = new AtomicLong();

    private final long term;
    private final Consumer<LogBatch> reader;

    /**
     * @param term the term in which this node leads, and has applied an entry
     * @param reader lets the listener of a confirmed batch read the state
     */
    RatisLog(RaftServer.Division division, long term, Consumer<LogBatch> reader) {
        this.term = term;
        this.reader = reader;
        this.division = division;
    }

    @Override
    public CompletableFuture<Void> append(LogBatch batch) {
        RaftClientRequest request = RaftClientRequest.newBuilder()
                .setClientId(clientId)
                .setServerId(division.getMemberId().getPeerId())
                .setGroupId(division.getMemberId().getGroupId())
                .setCallId(calls.incrementAndGet())
                .setMessage(batch)
                .setType(RaftClientRequest.writeRequestType())
                .build();
        try {
            return ((RaftClientAsynchronousProtocol) division)
                    .submitClientRequestAsync(request)
                    .thenAccept(RatisLog::requireSuccess);
        } catch (IOException | RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public CompletableFuture<Void> confirm(LogBatch batch) {
        DivisionInfo info = division.getInfo();
        RaftConfiguration members = division.getRaftConf();
        long last = Math.max(members.getLogEntryIndex(), division.getRaftLog().getNextIndex() - 1);
        if (last > info.getLastAppliedIndex() || !members.getPreviousPeers().isEmpty()) {
            return append(batch); // the state or the voters are about to change
        }
        return SocketRpc.roundsOf(division)
                .begin(term, division.getId(), voters(members), leads(members))
                .thenRun(() -> reader.accept(batch));
    }

    @Override
    public CompletableFuture<Void> confirmTerm() {
        RaftConfiguration members = division.getRaftConf();
        if (members.getLogEntryIndex() > division.getInfo().getLastAppliedIndex()
                || !members.getPreviousPeers().isEmpty()) {
            return CompletableFuture.failedFuture(new IOException("the voters are about to change"));
        }
        return SocketRpc.roundsOf(division).beginForLeases(term, division.getId(), voters(members), leads(members));
    }

    @Override
    public long networkNanos() {
        return SocketRpc.networkNanos(division);
    }

    private static List<RaftPeerId> voters(RaftConfiguration members) {
        return members.getCurrentPeers().stream().map(RaftPeer::getId).toList();
    }

    private BooleanSupplier leads(RaftConfiguration members) {
        DivisionInfo info = division.getInfo();
        return () -> info.isAlive()
                && info.isLeader()
                && info.getCurrentTerm() == term
                && division.getRaftConf().getLogEntryIndex() == members.getLogEntryIndex();
    }

    /** Throws the failure that the reply contains, if any. */
    static void requireSuccess(RaftClientReply reply) {
        if (!reply.isSuccess()) {
            throw new CompletionException(reply.getException());
        }
    }
}
