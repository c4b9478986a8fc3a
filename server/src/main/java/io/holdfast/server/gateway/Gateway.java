// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.ClientFrame;
import io.holdfast.protocol.v1.KeepAliveAnswer;
import io.holdfast.protocol.v1.NotLeader;
import io.holdfast.protocol.v1.ServerFrame;
import io.holdfast.protocol.v1.SessionKeepAlive;
import io.holdfast.protocol.v1.SessionsGrpc;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.raft.LeadershipListener;
import io.holdfast.statemachine.log.ExpireSessions;
import io.holdfast.statemachine.log.LogItem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the clients of a node. This class connects the parts; three of them do the work:
 *
 * <ul>
 *   <li>{@link StreamRegistry} holds the open streams.
 *   <li>{@link RequestRouter} passes requests to the {@link Batcher}, which appends them to the log.
 *   <li>{@link Leadership} tracks the term in which this node leads.
 * </ul>
 *
 * <p>A node that does not lead refers its clients to the leader.
 */
public final class Gateway extends SessionsGrpc.SessionsImplBase implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Gateway.class);
    /** Sessions that one item of the log ends: an entry ends between two items, not within one. */
    static final int SESSIONS_PER_ITEM = 500;

    private final ClusterDirectory directory;
    private final UnopenedStreams unopened;
    private final Leadership leadership;
    private final Batcher batcher;
    private final OperatorRequests operators;
    private final OpenCursors cursors;
    private final KeepAliveReceiver keepAlives;
    private final Confirmations confirmations = new Confirmations(System::nanoTime);
    private final StreamRegistry streams;
    private final ExecutorService control;
    final StreamContext context;
    final ResultDelivery delivery;

    /**
     * @param lowDisk returns a node whose disk is low: commands that make the state grow are refused then
     */
    public Gateway(
            NodeConfig config,
            ClusterDirectory directory,
            GatewayMetrics metrics,
            Supplier<Optional<LowDisk>> lowDisk,
            GatewaySecurity security) {
        String node = config.self().name();
        NodeConfig.Counts counts = config.limits().counts();
        SessionLimit sessionLimit = new SessionLimit(counts.sessions(), this::openSessions, metrics.limits());
        this.directory = directory;
        this.unopened = new UnopenedStreams(counts.unopenedConnections(), metrics.limits());
        this.control = Executors.newSingleThreadExecutor(task -> new Thread(task, "gateway-" + node));
        this.leadership = new Leadership(node, config.sessions().grace().toNanos(), sessionLimit, this::endStreams);
        this.batcher = new Batcher(
                "batcher-" + node,
                config.raft().entriesInFlight(),
                config.raft().entryBytes(),
                leadership,
                metrics);
        this.operators = new OperatorRequests(batcher, leadership);
        this.cursors = new OpenCursors(node);
        Notices notices = new Notices(directory, confirmations);
        this.keepAlives = new KeepAliveReceiver(batcher, unopened, leadership, confirmations, notices, this::streamOf);
        FlowControl flow = new FlowControl(config.limits(), batcher);
        Permissions permissions = new Permissions(leadership, security);
        OpenStreams open = new OpenStreams(counts.connections(), unopened, permissions::areEnforced, metrics.limits());
        this.streams = new StreamRegistry(open, flow, cursors, keepAlives, notices, leadership);
        StreamLogins logins = new StreamLogins(security.authenticator(), permissions, open);
        SessionHandshake handshake =
                new SessionHandshake(config, directory, batcher, sessionLimit, logins, leadership, streams, metrics);
        this.delivery = new ResultDelivery(leadership, streams, handshake, cursors, operators, batcher, flow, metrics);
        Admission admission = new Admission(
                config.limits().valueBytes(),
                lowDisk,
                metrics.limits()::refused,
                new VersionGate(leadership::version),
                directory::hasObject);
        Admission.loadDescriptors();
        RequestRouter router = new RequestRouter(admission, permissions, batcher, cursors, delivery);
        this.context = new StreamContext(
                leadership, directory, handshake, keepAlives, router, permissions, streams, flow, metrics);
        metrics.watch(flow);
        metrics.watch(leadership.pace());
        flow.watch(metrics.limits());
        batcher.start(delivery);
    }

    // ---- streams

    @Override
    public StreamObserver<ClientFrame> connect(StreamObserver<ServerFrame> responses) {
        SessionStream stream = new SessionStream(context, (ServerCallStreamObserver<ServerFrame>) responses);
        streams.add(stream);
        return stream;
    }

    @Override
    public StreamObserver<SessionKeepAlive> keepAlive(StreamObserver<KeepAliveAnswer> responses) {
        return keepAlives.open((ServerCallStreamObserver<KeepAliveAnswer>) responses);
    }

    /**
     * Drops what is in no entry yet, and ends the streams that are open now. Another thread ends the streams: the
     * caller may be a thread of Ratis, which must not block.
     */
    private void endStreams() {
        batcher.clear();
        confirmations.clear();
        context.permissions().abandonRemovals();
        context.handshake().clear();
        List<SessionStream> ended = streams.all();
        List<KeepAliveCall> endedKeepAlives = keepAlives.all();
        Runnable failRequests = operators.removeAll();
        if (!control.isShutdown()) {
            control.execute(() -> {
                NotLeader hint = directory.hint();
                ended.forEach(stream -> stream.notLeader(hint));
                endedKeepAlives.forEach(KeepAliveCall::leadershipLost);
                failRequests.run();
            });
        }
    }

    /**
     * Answers the clients that have connected during an election, if there is a leader now. Returns whether any still
     * wait.
     */
    public boolean answerWaitingClients() {
        return context.handshake().answerWaiting();
    }

    private Optional<SessionStream> streamOf(SessionId session) {
        return Optional.ofNullable(streams.of(session));
    }

    /**
     * Confirms the keep-alives whose batch is late, and sends notices to clients whose Hello waits. One thread calls
     * this method at each tick of the leader.
     *
     * @param now by {@link System#nanoTime}
     */
    public void serveWaitingClients(LeaderTerm term, long now) {
        confirmations.tick(term);
        streams.notices().tick(term, now);
    }

    /** Returns the number of open session streams. */
    public int connections() {
        return streams.size();
    }

    // ---- leadership

    /** Returns the listener that begins and ends the terms of this gateway. */
    public LeadershipListener leadership() {
        return leadership;
    }

    /** Returns the state of the term in which this node leads; null if it does not lead. */
    public @Nullable LeaderTerm leaderTerm() {
        return leadership.current();
    }

    /** Sets an action that runs after each entry of this leader, on the thread that applies it. It must not block. */
    public void afterEachEntry(Runnable action) {
        delivery.afterEachEntry(action);
    }

    /** Returns the cluster version under which this node, as the leader, appends entries. */
    public int version() {
        return leadership.version();
    }

    /**
     * Raises the cluster version with the next entry. Ignores lower versions.
     *
     * @param term the term in which all members have agreed; 0 while the cluster forms
     */
    public void raiseVersion(long term, int agreed) {
        leadership.raiseVersion(term, agreed);
    }

    private long openSessions() {
        LeaderTerm now = leadership.current();
        return now == null ? 0 : now.kernel().sessionCount();
    }

    // ---- requests of the node itself

    /** Returns the requests of operators. */
    public OperatorRequests operators() {
        return operators;
    }

    /** Confirms the keep-alives that wait. This needs no entry. */
    public void flush() {
        batcher.flush();
    }

    /** Appends an entry, even an empty one, so that log time advances and keep-alives are confirmed. */
    public void pulse() {
        batcher.pulse();
    }

    /** Returns whether a keep-alive or an acknowledgement waits for the next batch. */
    public boolean isWaiting() {
        return batcher.isWaiting();
    }

    /** Returns whether no entry is in flight or about to be appended. */
    public boolean isIdle() {
        return batcher.isIdle();
    }

    /**
     * Proposes the end of expired sessions.
     *
     * @param sessions at least one
     */
    public void expire(long term, List<SessionId> sessions) {
        LOG.info("sessions expired count={} first={}", sessions.size(), sessions.get(0));
        List<SessionId> idle = new ArrayList<>();
        for (SessionId session : sessions) {
            if (batcher.hasRequests(session)) {
                appendExpiry(term, List.of(session)); // follows its acknowledgements, and delays no other end
            } else {
                idle.add(session);
            }
        }
        for (int from = 0; from < idle.size(); from += SESSIONS_PER_ITEM) {
            appendExpiry(term, idle.subList(from, Math.min(idle.size(), from + SESSIONS_PER_ITEM)));
        }
    }

    private void appendExpiry(long term, List<SessionId> sessions) {
        ExpireSessions expire = ExpireSessions.newBuilder()
                .setTerm(term)
                .addAllSessions(sessions.stream().map(SessionId::value).toList())
                .build();
        batcher.add(
                GatewayRequest.Append.of(LogItem.newBuilder().setExpire(expire).build()));
    }

    // ---- limits

    /**
     * Reads paused streams that have room again, and ends slow and stalled streams. Returns whether any are still
     * paused.
     */
    public boolean resumeReading() {
        context.flow().endSlowReaders();
        context.flow().endStalled(System.nanoTime());
        context.flow().resumeReading();
        return context.flow().paused() > 0;
    }

    /** Ends the session streams and keep-alive streams that have sent no message in time. */
    public void endSilentStreams() {
        unopened.endSilent(System.nanoTime());
    }

    /** Ends the streams whose tokens have expired. */
    public void endExpiredLogins() {
        LeaderTerm now = leadership.current();
        if (now != null) {
            context.handshake().endInvalid(now);
        }
    }

    /** Closes the cursors that were not used for a minute. */
    public void closeUnusedCursors() {
        cursors.closeUnused(System.nanoTime());
    }

    /** Returns the bytes of requests that this node holds and that are in no entry yet. */
    public long queuedBytes() {
        return context.flow().queuedBytes();
    }

    // ---- shutdown

    /** Refers all clients to the leader, and takes no more requests. */
    public void stop() {
        leadership.stop();
    }

    @Override
    public void close() {
        stop();
        batcher.close();
        control.shutdown();
        cursors.close();
    }
}
