// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client;

import com.google.protobuf.ByteString;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.holdfast.protocol.v1.AdminGrpc;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.ClientFrame;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.CursorOpened;
import io.holdfast.protocol.v1.Hello;
import io.holdfast.protocol.v1.KeepAliveAnswer;
import io.holdfast.protocol.v1.Member;
import io.holdfast.protocol.v1.NotLeader;
import io.holdfast.protocol.v1.Notice;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.Parked;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Request;
import io.holdfast.protocol.v1.Result;
import io.holdfast.protocol.v1.Results;
import io.holdfast.protocol.v1.ServerFrame;
import io.holdfast.protocol.v1.SessionEnded;
import io.holdfast.protocol.v1.SessionKeepAlive;
import io.holdfast.protocol.v1.SessionKey;
import io.holdfast.protocol.v1.SessionsGrpc;
import io.holdfast.protocol.v1.StaleReadAnswer;
import io.holdfast.protocol.v1.StaleReadRequest;
import io.holdfast.protocol.v1.StreamRefused;
import io.holdfast.protocol.v1.Welcome;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A cluster that a test controls: nodes can lead, follow, freeze or fail, and streams can end at any time. It checks
 * that the client follows the protocol, and keeps the objects in memory.
 */
public final class FakeCluster implements AutoCloseable {
    final List<String> violations = new CopyOnWriteArrayList<>();
    public final List<Command> received = Collections.synchronizedList(new ArrayList<>());
    /** Calls of watches that have started, at any node. */
    final BlockingQueue<FakeWatches.Call> watchCalls = new LinkedBlockingQueue<>();

    public volatile long ttlMillis = 10_000;
    public volatile long graceMillis = 2_000;
    public volatile int maxInFlight = 1_000;
    public volatile int maxValueBytes = 1 << 20;
    public volatile int maxFrameBytes = 4 << 20;
    /** Number of waiting commands above which the cluster reports each waiting command to the client. */
    public volatile int reportedWaitsAbove = 256;
    /**
     * Enables the last command in Welcome, and streams for keep-alives. Older servers support neither.
     */
    public volatile boolean current = true;
    /** Number of further stale reads that the nodes refuse because they are busy. */
    public final AtomicLong staleReadsToRefuse = new AtomicLong();
    /** Sequence numbers whose outcomes a client has requested again. */
    final List<Long> recalled = new CopyOnWriteArrayList<>();

    /** Makes Welcome announce notices, so that the client tests its idle connection. */
    volatile boolean announcesNotices;
    /** Leaves only the keep-alives on separate streams answered. */
    volatile boolean ignoresKeepAlivesOnSessions;
    /** Time in each notice that the leader needs for a keep-alive. */
    volatile int confirmMillis;
    /** Rest for each idle keep-alive, whatever the session holds. */
    volatile int restMillis;
    /** Deferral in each Welcome. */
    volatile int deferMillis;
    /** Number of queries on the streams of sessions. */
    final AtomicInteger queries = new AtomicInteger();
    /** Nonces of the keep-alives on separate streams. */
    final Set<Long> noncesOnStreams = ConcurrentHashMap.newKeySet();

    private final Set<StreamObserver<KeepAliveAnswer>> keepAliveStreams = new LinkedHashSet<>();
    private final Set<StreamObserver<ServerFrame>> sessionStreams = ConcurrentHashMap.newKeySet();
    private long keepAlivesOnSessions;
    private long keepAlivesOnStreams;
    int refusedKeepAliveStreams;
    private Status keepAliveRefusal = Status.OK;

    private final ReentrantLock monitor = new ReentrantLock();
    private final Condition changed = monitor.newCondition();
    private final List<Node> nodes = new ArrayList<>();
    private final Map<Long, Session> sessions = new HashMap<>();
    private final FakeObjects objects = new FakeObjects(this);
    private int hidden = -1;
    private int leader;
    private long lastSession;
    private long lastCursor;
    private boolean mute;
    private boolean deafToKeepAlives;
    private boolean losesAcknowledgements;
    private int lostAcknowledgements;
    private long takenBack;
    private boolean unmutesAtClose;
    private int hellos;
    private @Nullable Hello lastHello;

    public FakeCluster(int size) {
        for (int i = 0; i < size; i++) {
            nodes.add(new Node(i));
        }
    }

    public String addresses() {
        return String.join(",", nodes.stream().map(Node::address).toList());
    }

    public HoldfastClientBuilder client() {
        return HoldfastClient.builder().addresses(addresses()).clientName("test");
    }

    // ---- control --------------------------------------------------------------------------------

    public void lead(int node) {
        locked(() -> leader = node);
    }

    /** Omits a node from the lists of members, as if it had joined later. */
    void hide(int node) {
        locked(() -> hidden = node);
    }

    /** Sends the members, without the hidden one, to all sessions. */
    void sendNotices() {
        locked(() -> sessions.values()
                .forEach(session -> session.tell(ServerFrame.newBuilder()
                        .setNotice(Notice.newBuilder().addAllMembers(members()).setConfirmMillis(confirmMillis))
                        .build())));
    }

    public void kill(int node) {
        nodes.get(node).server.shutdownNow();
    }

    /** Freezes a node like SIGSTOP: its connections stay open, but it does not answer. */
    public void freeze(int node) {
        locked(() -> nodes.get(node).frozen = true);
    }

    /** Returns the number of Hellos that a node has received while it was frozen. */
    int ignoredHellos(int node) {
        return nodes.get(node).ignoredHellos.get();
    }

    /** Returns the number of Hellos that a node has answered. */
    int hellosAt(int node) {
        return nodes.get(node).answeredHellos.get();
    }

    /** Makes a node end each new stream of a session without a reason, as at its limit of TCP connections. */
    void endNewStreams(int node) {
        locked(() -> nodes.get(node).endsNewStreams = true);
    }

    /** Makes a node answer stale reads from a state without objects. */
    public void fallBehind(int node) {
        locked(() -> nodes.get(node).behind = true);
    }

    /** Executes commands without sending their outcomes. */
    public void mute() {
        locked(() -> mute = true);
    }

    public void unmute() {
        locked(() -> mute = false);
    }

    /** Keeps the results of a client back. After the delay, they are sent when its next request arrives. */
    public void delayResults(HoldfastClient client, boolean delay) {
        locked(() -> {
            Session session = sessions.get(client.sessionId());
            session.delays = delay;
            session.keepsResults |= delay;
        });
    }

    public void ignoreKeepAlives(boolean ignore) {
        locked(() -> deafToKeepAlives = ignore);
    }

    public void breakStreams() {
        locked(() -> {
            for (Session session : sessions.values()) {
                session.breakStream();
            }
        });
    }

    /** Ends the stream of each session with a refusal that allows another attempt. */
    void refuseStreams() {
        ServerFrame.Builder refusal = ServerFrame.newBuilder();
        refusal.getRefusedBuilder().setDetail("refused by the test").setRetry(true);
        locked(() -> {
            for (Session session : sessions.values()) {
                Objects.requireNonNull(session.out).onNext(refusal.build());
                session.breakStream();
            }
        });
    }

    public void expireSessions() {
        locked(() -> {
            for (Session session : List.copyOf(sessions.values())) {
                end(session, SessionEnded.Reason.EXPIRED);
            }
        });
    }

    /** Ends the streams for keep-alives. */
    void breakKeepAlives() {
        locked(() -> {
            keepAliveStreams.forEach(out -> out.onError(
                    Status.UNAVAILABLE.withDescription("broken by the test").asRuntimeException()));
            keepAliveStreams.clear();
        });
    }

    /** Ends each new stream for keep-alives with that status, unless it is OK. */
    void refuseKeepAliveStreams(Status status) {
        locked(() -> keepAliveRefusal = status);
    }

    /** Returns the number of streams for keep-alives that belong to a valid session. */
    int keepAliveStreams() {
        monitor.lock();
        try {
            return keepAliveStreams.size();
        } finally {
            monitor.unlock();
        }
    }

    /** Returns the number of open streams that have, or have had, a session. */
    int sessionStreams() {
        return sessionStreams.size();
    }

    /** Returns the number of keep-alives that arrived over streams of sessions. */
    long keepAlivesOnSessions() {
        monitor.lock();
        try {
            return keepAlivesOnSessions;
        } finally {
            monitor.unlock();
        }
    }

    /** Returns the number of keep-alives that arrived over separate streams. */
    long keepAlivesOnStreams() {
        monitor.lock();
        try {
            return keepAlivesOnStreams;
        } finally {
            monitor.unlock();
        }
    }

    /** Drops acknowledgements that arrive without a command. */
    public void loseAcknowledgements(boolean lose) {
        locked(() -> losesAcknowledgements = lose);
    }

    /** Returns the number of dropped acknowledgements. */
    public int lostAcknowledgements() {
        monitor.lock();
        try {
            return lostAcknowledgements;
        } finally {
            monitor.unlock();
        }
    }

    /** Returns the number of outcomes that the cluster would take back if their session ended now. */
    public long returnable() {
        monitor.lock();
        try {
            return sessions.values().stream()
                    .flatMap(session -> session.outcomes.values().stream())
                    .filter(outcome -> outcome.getDone().hasReturnable())
                    .count();
        } finally {
            monitor.unlock();
        }
    }

    /** Returns the number of returnable outcomes that were not acknowledged when their sessions ended. */
    long takenBack() {
        monitor.lock();
        try {
            return takenBack;
        } finally {
            monitor.unlock();
        }
    }

    /** Holds outcomes back, and sends them when Close has arrived. */
    void muteUntilClose() {
        locked(() -> {
            mute = true;
            unmutesAtClose = true;
        });
    }

    /** Refuses each Hello to a node, until the method is called again with an empty detail. */
    public void refuseHellos(int node, String detail, boolean retry) {
        locked(() -> nodes.get(node).refusal =
                StreamRefused.newBuilder().setDetail(detail).setRetry(retry).build());
    }

    /** Returns the last Hello that a node has received. */
    public Hello lastHello() {
        monitor.lock();
        try {
            return Objects.requireNonNull(lastHello, "there was none");
        } finally {
            monitor.unlock();
        }
    }

    /** Makes a node belong to the cluster with this id. Initially the id is empty, as for older servers. */
    public void belongTo(String cluster, int... members) {
        locked(() -> {
            for (int node : members) {
                nodes.get(node).cluster = cluster;
            }
        });
    }

    /** Returns the address of a node. */
    public String address(int node) {
        return nodes.get(node).address();
    }

    public int hellos() {
        monitor.lock();
        try {
            return hellos;
        } finally {
            monitor.unlock();
        }
    }

    /** Returns the number of open cursors. */
    public int openCursors() {
        monitor.lock();
        try {
            return sessions.values().stream()
                    .mapToInt(session -> session.cursors.size())
                    .sum();
        } finally {
            monitor.unlock();
        }
    }

    public int openSessions() {
        monitor.lock();
        try {
            return sessions.size();
        } finally {
            monitor.unlock();
        }
    }

    /** Waits until the condition is true. */
    public void await(BooleanSupplier wanted) throws InterruptedException {
        monitor.lock();
        try {
            long left = TimeUnit.SECONDS.toNanos(20);
            while (!wanted.getAsBoolean()) {
                if (left <= 0) {
                    throw new AssertionError("it has not come to that within 20 s");
                }
                left = changed.awaitNanos(left);
            }
        } finally {
            monitor.unlock();
        }
    }

    public boolean isLocked(String lock) {
        monitor.lock();
        try {
            return objects.isLocked(lock);
        } finally {
            monitor.unlock();
        }
    }

    public int waiters(String name) {
        monitor.lock();
        try {
            return objects.waiters(name);
        } finally {
            monitor.unlock();
        }
    }

    @Override
    public void close() {
        nodes.forEach(node -> node.server.shutdownNow());
        objects.close();
        if (!violations.isEmpty()) {
            throw new AssertionError(String.join("\n", violations));
        }
    }

    void locked(Runnable task) {
        monitor.lock();
        try {
            task.run();
            sessions.values().forEach(Session::flush);
            changed.signalAll();
        } finally {
            monitor.unlock();
        }
    }

    private void end(Session session, SessionEnded.Reason reason) {
        sessions.remove(session.id);
        objects.ended(session);
        takenBack += session.outcomes.values().stream()
                .filter(outcome -> outcome.getDone().hasReturnable())
                .count();
        session.tell(ServerFrame.newBuilder()
                .setSessionEnded(SessionEnded.newBuilder().setReason(reason))
                .build());
        session.complete();
    }

    private static Answer refused(RefusalCode code) {
        return Answer.newBuilder()
                .setRefused(Refusal.newBuilder().setCode(code))
                .build();
    }

    private List<Member> members() {
        return nodes.stream()
                .filter(node -> node.index != hidden)
                .map(node -> Member.newBuilder()
                        .setNode("n" + node.index)
                        .setAddress(node.address())
                        .build())
                .toList();
    }

    /** A session, which all nodes know. */
    final class Session {
        final long id;
        final String clientName;
        private final Map<Long, Outcome> outcomes = new HashMap<>();
        private final TreeSet<Long> parked = new TreeSet<>();
        /** Waiting commands that were reported to the client. */
        private final Set<Long> reportedWaits = new HashSet<>();
        /** The last command that the last Welcome contained. */
        private long receivedAtWelcome;

        private boolean delays;
        private boolean keepsResults;
        private long lastSequence;
        private final Results.Builder results = Results.newBuilder();
        private StreamObserver<ServerFrame> out;
        /** The cursors of its stream. */
        private final Set<Long> cursors = new TreeSet<>();

        Session(long id, String clientName) {
            this.id = id;
            this.clientName = clientName;
        }

        private SessionKey key() {
            return SessionKey.newBuilder()
                    .setSession(id)
                    .setSecret(ByteString.copyFromUtf8("secret of " + id))
                    .build();
        }

        void park(long sequence) {
            parked.add(sequence);
            if (parked.size() > reportedWaitsAbove) {
                tellParked(sequence);
            }
        }

        private void tellParked(long sequence) {
            if (!mute) {
                reportedWaits.add(sequence);
                tell(Result.newBuilder()
                        .setId(sequence)
                        .setParked(Parked.getDefaultInstance())
                        .build());
            }
        }

        private void recall(long sequence) {
            recalled.add(sequence);
            if (sequence > receivedAtWelcome) {
                violations.add("recalled " + sequence + ", though " + receivedAtWelcome + " was the last received");
            }
            Outcome known = outcomes.get(sequence);
            if (known != null) {
                tell(sequence, known);
            } else if (parked.contains(sequence)) {
                tellParked(sequence);
            } else {
                violations.add("sequence " + sequence + " was recalled after it was acknowledged");
            }
        }

        void settle(long sequence, Outcome outcome) {
            parked.remove(sequence);
            reportedWaits.remove(sequence);
            outcomes.put(sequence, outcome);
            tell(sequence, outcome);
        }

        private void tell(long sequence, Outcome outcome) {
            if (!mute) {
                tell(Result.newBuilder().setId(sequence).setOutcome(outcome).build());
            }
        }

        private void tell(Result result) {
            results.addResults(result);
        }

        private void flush() {
            if (results.getResultsCount() > 0 && !keepsResults) {
                ServerFrame frame = ServerFrame.newBuilder().setResults(results).build();
                results.clear();
                tell(frame);
            }
        }

        private void tell(ServerFrame frame) {
            flush();
            if (out != null) {
                try {
                    out.onNext(frame);
                } catch (RuntimeException e) {
                    out = null;
                }
            }
        }

        private void breakStream() {
            results.clear();
            delays = false;
            if (out != null) {
                out.onError(
                        Status.UNAVAILABLE.withDescription("broken by the test").asRuntimeException());
                out = null;
            }
        }

        private void complete() {
            if (out != null) {
                out.onCompleted();
                out = null;
            }
        }

        /** Answers a query. Cursors see the current state. */
        private Answer answer(Query query) {
            queries.incrementAndGet();
            if (query.hasOpenCursor()) {
                cursors.add(++lastCursor);
                return Answer.newBuilder()
                        .setCursor(CursorOpened.newBuilder().setCursor(lastCursor))
                        .build();
            }
            if (query.hasCloseCursor()) {
                cursors.remove(query.getCursor());
                return Answer.getDefaultInstance();
            }
            if (query.getCursor() != 0 && !cursors.contains(query.getCursor())) {
                return refused(RefusalCode.CURSOR_LOST);
            }
            return objects.answer(query);
        }

        private void request(Request request) {
            keepsResults = delays;
            if (request.hasQuery()) {
                if (!mute) {
                    Query query = request.getQuery();
                    tell(Result.newBuilder()
                            .setId(query.getId())
                            .setAnswer(answer(query))
                            .build());
                }
                return;
            }
            if (request.hasAcknowledge()) {
                if (losesAcknowledgements) {
                    lostAcknowledgements++;
                } else {
                    outcomes.keySet().removeAll(request.getAcknowledge().getSequencesList());
                }
                return;
            }
            if (request.hasRecall()) {
                recall(request.getRecall().getSequence());
                return;
            }
            command(request.getCommand());
        }

        private void command(Command command) {
            received.add(command);
            long sequence = command.getSequence();
            if (sequence <= receivedAtWelcome) {
                violations.add("sequence " + sequence + " was sent again, though " + receivedAtWelcome
                        + " was the last received");
            }
            if (sequence <= lastSequence) {
                Outcome known = outcomes.get(sequence);
                if (known != null) {
                    tell(sequence, known);
                } else if (!parked.contains(sequence)) {
                    violations.add("sequence " + sequence + " was sent again after it was acknowledged");
                }
                return;
            }
            if (sequence != lastSequence + 1) {
                violations.add("sequence " + sequence + " after " + lastSequence);
            }
            lastSequence = sequence;
            for (long acknowledged : command.getAcknowledgedList()) {
                if (outcomes.remove(acknowledged) == null) {
                    violations.add("acknowledged without an outcome: " + acknowledged);
                }
            }
            if (parked.size() - reportedWaits.size() + 1 > maxInFlight) {
                violations.add("more in flight than " + maxInFlight);
            }
            objects.apply(this, command);
        }
    }

    private final class Node {
        private final int index;
        private final Server server;
        private final int port;
        private final AtomicInteger ignoredHellos = new AtomicInteger();
        private final AtomicInteger answeredHellos = new AtomicInteger();
        private volatile boolean frozen;
        private volatile boolean behind;
        private volatile boolean endsNewStreams;
        private volatile String cluster = "";
        private volatile StreamRefused refusal = StreamRefused.getDefaultInstance();

        Node(int index) {
            this.index = index;
            try {
                server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                        .directExecutor()
                        .addService(new Sessions())
                        .addService(new Reads())
                        .addService(new FakeWatches(index, watchCalls))
                        .permitKeepAliveTime(1, TimeUnit.SECONDS)
                        .permitKeepAliveWithoutCalls(true)
                        .build()
                        .start();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            port = server.getPort();
        }

        private String address() {
            return "127.0.0.1:" + port;
        }

        private final class Reads extends AdminGrpc.AdminImplBase {
            @Override
            public void staleRead(StaleReadRequest request, StreamObserver<StaleReadAnswer> out) {
                if (staleReadsToRefuse.getAndDecrement() > 0) {
                    out.onError(Status.RESOURCE_EXHAUSTED
                            .withDescription("too many stale reads")
                            .asRuntimeException());
                    return;
                }
                locked(() -> out.onNext(StaleReadAnswer.newBuilder()
                        .setAnswer(behind ? refused(RefusalCode.NO_SUCH_OBJECT) : objects.answer(request.getQuery()))
                        .setAgeNanos(5_000_000)
                        .setAppliedIndex(7)
                        .setCluster(cluster)
                        .build()));
                out.onCompleted();
            }
        }

        private final class Sessions extends SessionsGrpc.SessionsImplBase {
            @Override
            public StreamObserver<SessionKeepAlive> keepAlive(StreamObserver<KeepAliveAnswer> out) {
                if (!current) {
                    return super.keepAlive(out);
                }
                return new StreamObserver<>() {
                    private boolean first = true;
                    private boolean open = true;

                    @Override
                    public void onNext(SessionKeepAlive message) {
                        locked(() -> {
                            if (!frozen && open) {
                                open = receive(message, first, out);
                                first = false;
                            }
                        });
                    }

                    @Override
                    public void onError(Throwable error) {
                        locked(() -> keepAliveStreams.remove(out));
                    }

                    @Override
                    public void onCompleted() {
                        locked(() -> keepAliveStreams.remove(out));
                    }
                };
            }

            @Override
            public StreamObserver<ClientFrame> connect(StreamObserver<ServerFrame> out) {
                if (endsNewStreams) {
                    out.onError(Status.UNAVAILABLE.asRuntimeException());
                }
                return new StreamObserver<>() {
                    private Session session;

                    @Override
                    public void onNext(ClientFrame frame) {
                        locked(() -> {
                            if (!frozen) {
                                session = handle(frame, session, out);
                                if (session != null) {
                                    sessionStreams.add(out);
                                }
                            } else if (frame.hasHello()) {
                                ignoredHellos.incrementAndGet();
                            }
                        });
                    }

                    @Override
                    public void onError(Throwable error) {
                        gone();
                    }

                    @Override
                    public void onCompleted() {
                        gone();
                    }

                    @SuppressWarnings("ReferenceEquality") // the same stream
                    private void gone() {
                        locked(() -> {
                            sessionStreams.remove(out);
                            if (session != null && session.out == out) {
                                session.out = null;
                            }
                        });
                    }
                };
            }
        }

        /** Answers a keep-alive over a separate stream. Returns false if it has ended the stream. */
        private boolean receive(SessionKeepAlive keepAlive, boolean first, StreamObserver<KeepAliveAnswer> out) {
            if (first) {
                Session session = sessions.get(keepAlive.getSession().getSession());
                if (leader != index || !keepAliveRefusal.isOk()) {
                    refusedKeepAliveStreams++;
                    out.onError((leader != index ? Status.UNAVAILABLE : keepAliveRefusal).asRuntimeException());
                    return false;
                }
                if (session != null && !keepAlive.getSession().equals(session.key())) {
                    violations.add("a keep-alive with the wrong secret of " + keepAlive.getSession());
                }
                if (session == null || !keepAlive.getSession().equals(session.key())) {
                    out.onError(Status.UNAUTHENTICATED.asRuntimeException());
                    return false;
                }
                keepAliveStreams.add(out);
            }
            keepAlivesOnStreams++;
            noncesOnStreams.add(keepAlive.getNonce());
            if (!deafToKeepAlives && keepAliveStreams.contains(out)) {
                out.onNext(KeepAliveAnswer.newBuilder()
                        .setNonce(keepAlive.getNonce())
                        .build());
            }
            return true;
        }

        private Session handle(ClientFrame frame, Session session, StreamObserver<ServerFrame> out) {
            switch (frame.getFrameCase()) {
                case HELLO -> {
                    return hello(frame.getHello(), out);
                }
                case REQUESTS -> {
                    if (frame.getSerializedSize() > maxFrameBytes) {
                        violations.add("a frame of " + frame.getSerializedSize() + " bytes");
                    }
                    frame.getRequests().getRequestsList().forEach(session::request);
                }
                case KEEP_ALIVE -> {
                    keepAlivesOnSessions++;
                    if (!deafToKeepAlives && !ignoresKeepAlivesOnSessions && session != null) {
                        session.tell(ServerFrame.newBuilder()
                                .setKeepAlive(KeepAliveAnswer.newBuilder()
                                        .setRestMillis(frame.getKeepAlive().getIdle() ? restMillis : 0)
                                        .setNonce(frame.getKeepAlive().getNonce()))
                                .build());
                    }
                }
                case CLOSE -> {
                    if (unmutesAtClose) {
                        mute = false;
                        session.outcomes.forEach(session::tell);
                    }
                    end(session, SessionEnded.Reason.CLOSED);
                }
                case FRAME_NOT_SET -> violations.add("an empty frame");
            }
            return session;
        }

        private Session hello(Hello hello, StreamObserver<ServerFrame> out) {
            hellos++;
            answeredHellos.incrementAndGet();
            lastHello = hello;
            if (!refusal.getDetail().isEmpty()) {
                out.onNext(ServerFrame.newBuilder().setRefused(refusal).build());
                out.onCompleted();
                return null;
            }
            boolean stranger = !hello.getCluster().isEmpty()
                    && !cluster.isEmpty()
                    && !hello.getCluster().equals(cluster);
            if (leader != index || stranger) {
                NotLeader.Builder notLeader =
                        NotLeader.newBuilder().addAllMembers(members()).setCluster(cluster);
                if (leader >= 0) {
                    notLeader
                            .setLeader("n" + leader)
                            .setLeaderAddress(nodes.get(leader).address());
                }
                out.onNext(ServerFrame.newBuilder().setNotLeader(notLeader).build());
                out.onCompleted();
                return null;
            }
            Session lost = sessions.get(hello.getLostSession().getSession());
            if (lost != null && lost.key().equals(hello.getLostSession())) {
                lost.outcomes.keySet().removeAll(hello.getLostReceivedList());
                end(lost, SessionEnded.Reason.CLOSED);
            }
            Session session = hello.hasResume()
                    ? sessions.get(hello.getResume().getSession())
                    : new Session(++lastSession, hello.getClientName());
            if (session == null) {
                out.onNext(ServerFrame.newBuilder()
                        .setSessionEnded(SessionEnded.newBuilder().setReason(SessionEnded.Reason.UNKNOWN))
                        .build());
                out.onCompleted();
                return null;
            }
            sessions.put(session.id, session);
            session.cursors.clear();
            session.out = out;
            session.receivedAtWelcome = current ? session.lastSequence : 0;
            session.tell(ServerFrame.newBuilder()
                    .setWelcome(Welcome.newBuilder()
                            .setSession(session.key())
                            .setTtlMillis(ttlMillis)
                            .setSendsNotices(announcesNotices)
                            .setDeferMillis(deferMillis)
                            .setGraceMillis(graceMillis)
                            .setMaxInFlight(maxInFlight)
                            .setMaxValueBytes(maxValueBytes)
                            .setMaxKeyBytes(1 << 16)
                            .setMaxFrameBytes(maxFrameBytes)
                            .setLastSequence(session.receivedAtWelcome)
                            .setNode("n" + index)
                            .setCluster(cluster)
                            .addAllMembers(members()))
                    .build());
            return session;
        }
    }
}
