// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.Hello;
import io.holdfast.protocol.v1.SessionEnded;
import io.holdfast.protocol.v1.SessionKey;
import io.holdfast.protocol.v1.Welcome;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.gateway.lease.Secrets;
import io.holdfast.server.gateway.lease.SessionLimit;
import io.holdfast.server.gateway.log.Batcher;
import io.holdfast.server.gateway.log.GatewayRequest;
import io.holdfast.server.gateway.log.LeaderLog;
import io.holdfast.server.gateway.log.LeaderTerm;
import io.holdfast.server.gateway.log.Leadership;
import io.holdfast.statemachine.access.Caller;
import io.holdfast.statemachine.access.Policy;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.core.Sessions;
import io.holdfast.statemachine.log.LogItem;
import io.holdfast.statemachine.log.OpenSession;
import io.holdfast.statemachine.log.SessionMode;
import io.holdfast.statemachine.rows.SessionRow;
import io.holdfast.statemachine.store.Tables;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Handles Hello: opens a new session for a stream, or attaches the stream to an existing session. */
final class SessionHandshake {
    private static final int SECRET_BYTES = 16;

    /** Precision of a deferral. So the clients of a small fleet defer nothing. */
    private static final int DEFERRAL_STEP_MILLIS = 100;

    private final NodeConfig config;
    private final ClusterDirectory directory;
    private final Batcher batcher;
    private final SessionLimit limit;
    private final SessionQuotas quotas;
    private final StreamLogins logins;
    private final Leadership leadership;
    private final StreamRegistry streams;
    private final GatewayMetrics metrics;
    private final SecureRandom random = new SecureRandom();
    private final HelloQueue waiting = new HelloQueue();
    /** Streams whose sessions are being opened, by the secret of the session. */
    private final ConcurrentHashMap<ByteString, SessionStream> openings = new ConcurrentHashMap<>();
    /** Clients that wait for a new session until their lost session has ended, by the lost session. */
    private final ConcurrentHashMap<SessionId, Successor> successors = new ConcurrentHashMap<>();

    private volatile Runnable afterHello = () -> {};

    /** Stream whose session is opened when the lost one has ended. */
    private record Successor(SessionStream stream, Hello hello) {}

    SessionHandshake(
            NodeConfig config,
            ClusterDirectory directory,
            LeaderLog log,
            StreamLogins logins,
            StreamRegistry streams,
            GatewayMetrics metrics) {
        this.metrics = metrics;
        this.config = config;
        this.directory = directory;
        this.batcher = log.batcher();
        this.limit = log.leadership().sessionLimit();
        this.quotas = new SessionQuotas(config.security().quotas(), metrics.limits());
        this.logins = logins;
        this.leadership = log.leadership();
        this.streams = streams;
    }

    /**
     * Handles the first frame of a stream. A client that must use another node receives the address of the leader.
     * During an election, the answer follows when there is a leader.
     */
    void hello(SessionStream stream, Hello hello) {
        if (isForOtherCluster(hello)) {
            stream.notLeader(directory.hint());
        } else if (!answer(stream, hello)) {
            waiting.add(stream, hello, System.nanoTime());
        }
        afterHello.run();
    }

    void afterEachHello(Runnable action) {
        afterHello = action;
    }

    /** Answers the clients that wait for the end of an election. Returns whether any still wait. */
    boolean answerWaiting() {
        if (waiting.isEmpty()) {
            return false;
        }
        boolean isElecting = leadership.current() == null && directory.isElecting(); // once for all clients
        waiting.answer(
                System.nanoTime(),
                (stream, hello) -> !isElecting && answer(stream, hello),
                stream -> stream.notLeader(directory.hint()));
        return !waiting.isEmpty();
    }

    /** Returns false if the client must wait, because the cluster elects a leader. */
    private boolean answer(SessionStream stream, Hello hello) {
        stream.begin(leadership.generation());
        LeaderTerm term = leadership.current();
        if (term != null) {
            hello(term, stream, hello);
        } else if (directory.isElecting()) {
            return false;
        } else {
            stream.notLeader(directory.hint());
        }
        return true;
    }

    private boolean isForOtherCluster(Hello hello) {
        String own = directory.cluster();
        return !own.isEmpty()
                && !hello.getCluster().isEmpty()
                && !hello.getCluster().equals(own);
    }

    /** Handles Hello on the leader. The answer follows at the request's position in the log. */
    void hello(LeaderTerm term, SessionStream stream, Hello hello) {
        if (hello.getVersion() != Limits.PROTOCOL_VERSION) {
            stream.refuse(
                    "This server supports version " + Limits.PROTOCOL_VERSION + " of the protocol, not version "
                            + hello.getVersion() + ". Use a client of a matching release.",
                    false);
        } else {
            if (hello.getAcceptsNotices()) {
                streams.notices().add(stream, System.nanoTime());
            }
            logins.authenticate(stream, term.kernel().policy(), () -> authenticated(term, stream, hello));
        }
    }

    private void authenticated(LeaderTerm term, SessionStream stream, Hello hello) {
        if (stream.generation() != leadership.generation()) {
            stream.notLeader(directory.hint()); // the term has ended during the authentication
        } else if (hello.hasResume()) {
            SessionKey key = hello.getResume();
            SessionId session = new SessionId(key.getSession());
            // A claim extends the session, so the secret alone must not suffice.
            if (stream.identity.mayOwn(
                            term.leases().userOf(session), term.kernel().policy())
                    && term.leases().claim(session, key.getSecret(), System.nanoTime())) {
                stream.claimed(() -> term.leases().releaseClaim(session, System.nanoTime()));
            }
            // Calls get their sequences from Welcome. A queued command of an earlier stream must not use one again.
            SessionId after = stream.identity.mode() == SessionMode.STREAM ? null : session;
            batcher.add(new GatewayRequest.StateRead(context -> resume(term, stream, key, context), after, null));
        } else if (hello.hasLostSession()) {
            if (LostOutcomes.acknowledge(term, stream, hello, batcher)) {
                batcher.add(new GatewayRequest.StateRead(context -> replace(term, stream, hello, context)));
            }
        } else {
            open(stream, hello);
        }
    }

    /**
     * Ends the session that the client has lost, and opens the new one afterwards. It ends the lost session even if the
     * stream has ended: the client will not resume that session. The thread that applies entries calls this method.
     */
    private void replace(LeaderTerm term, SessionStream stream, Hello hello, ReadContext context) {
        metrics.sessionLost();
        SessionId lost = new SessionId(hello.getLostSession().getSession());
        SessionRow row = context.view().get(Tables.SESSIONS, Tables.SESSIONS.key(lost.value()));
        if (row == null
                || !Secrets.areEqual(row.getSecret(), hello.getLostSession().getSecret())
                || (row.getUser() != 0
                        && !stream.identity.mayOwn(row.getUser(), term.kernel().policy()))) {
            open(stream, hello);
            return;
        }
        Successor before = successors.put(lost, new Successor(stream, hello));
        if (before != null) {
            before.stream().refuse("The client has a newer connection that waits for its session.", true);
        }
        if (!row.getEnding()) {
            boolean mayKeep = term.kernel().version() >= ClusterVersions.KEPT_ENTRIES;
            batcher.add(GatewayRequest.Append.of(LogItems.close(lost, mayKeep ? hello.getKeptTagsList() : List.of())));
        }
    }

    /**
     * Opens the session of the client that waits for the end of the lost one. The thread that applies entries calls it.
     */
    void ended(SessionId lost) {
        quotas.release(lost);
        Successor next = successors.remove(lost);
        if (next != null) {
            open(next.stream(), next.hello());
        }
    }

    private void open(SessionStream stream, Hello hello) {
        String problem = nameProblem("client name", hello.getClientName());
        if (problem == null) {
            problem = nameProblem("host name", hello.getHost());
        }
        if (problem != null) {
            stream.refuse(problem, false);
            return;
        }
        String full = quotas.begin(stream);
        stream.claimed(() -> quotas.release(stream));
        if (full == null) {
            full = limit.begin(quotas.sessionsOf(stream.identity.login()));
        }
        if (full != null) {
            stream.refuse(full, true);
            return;
        }
        byte[] secret = new byte[SECRET_BYTES];
        random.nextBytes(secret);
        OpenSession open = OpenSession.newBuilder()
                .setClientName(hello.getClientName())
                .setHost(hello.getHost())
                .setTtlNanos(ttlNanos(hello.getTtlMillis()))
                .setSecret(ByteString.copyFrom(secret))
                .setAcknowledgesAtOnce(hello.getAcknowledgesAtOnce())
                .setUser(stream.identity.login().user())
                .setMode(stream.identity.mode())
                .build();
        batcher.add(opening(stream, open));
    }

    GatewayRequest opening(SessionStream stream, OpenSession open) {
        return new GatewayRequest.SessionOpening(
                LogItem.newBuilder().setOpen(open).build(), () -> beginOpening(stream, open));
    }

    /** Returns the problem with a name in Hello; null if there is none. */
    static @Nullable String nameProblem(String what, String name) {
        int bytes = ByteString.copyFromUtf8(name).size();
        return bytes <= Limits.CLIENT_NAME_BYTES
                ? null
                : "The " + what + " has " + bytes + " bytes; the limit is " + Limits.CLIENT_NAME_BYTES + ".";
    }

    private long ttlNanos(long requestedMillis) {
        NodeConfig.Sessions sessions = config.sessions();
        long requested = requestedMillis < 0 ? Long.MAX_VALUE : requestedMillis; // the field is unsigned
        long millis = requested == 0 ? sessions.ttl().toMillis() : requested;
        long bounded = Math.max(
                sessions.minTtl().toMillis(), Math.min(sessions.maxTtl().toMillis(), millis));
        return bounded * 1_000_000;
    }

    private void resume(LeaderTerm term, SessionStream stream, SessionKey key, ReadContext context) {
        if (stream.isClosed()) {
            return; // the client may have a newer stream, which must not be replaced by this one
        }
        SessionId session = new SessionId(key.getSession());
        SessionRow row = Sessions.find(context.view(), session);
        if (row == null) {
            stream.sessionEnded(SessionEnded.Reason.UNKNOWN);
        } else if (!Secrets.areEqual(row.getSecret(), key.getSecret())) {
            stream.refuse("The secret is not that of " + session + ".", false);
        } else if (logins.mayResume(stream, row, term.kernel().policy())) {
            attach(term, stream, session, row);
        }
    }

    /**
     * Notes that the next entry opens a session for the stream. Returns false if the stream has ended, so that no
     * session is needed: clients of a busy leader try several times, and the sessions of earlier attempts would add to
     * its load. The thread that appends calls this method.
     */
    private boolean beginOpening(SessionStream stream, OpenSession open) {
        if (stream.isClosed()) {
            limit.ended();
            return false;
        }
        openings.put(open.getSecret(), stream);
        return true;
    }

    /**
     * Attaches a session that an entry has opened to its stream. If an earlier leader appended the entry, the session
     * has no stream here and waits for its client to resume it. The thread that applies entries calls this method.
     */
    void opened(LeaderTerm term, SessionId session) {
        SessionRow row = term.kernel().view().get(Tables.SESSIONS, Tables.SESSIONS.key(session.value()));
        if (row == null) {
            return; // the same entry has ended the session
        }
        SessionStream stream = openings.remove(row.getSecret());
        if (stream != null) {
            limit.ended();
        }
        if (stream != null && !stream.isClosed()) {
            attach(term, stream, session, row);
            return;
        }
        term.leases().restore(session, row, System.nanoTime());
        if (stream != null) {
            // The client has not received the session's id, and cannot resume it.
            batcher.add(GatewayRequest.Append.of(LogItems.close(session)));
        }
    }

    /** Ends the streams whose credentials are no longer valid. Any thread may call this method. */
    void endInvalid(LeaderTerm term) {
        Policy policy = term.kernel().policy();
        if (policy.isEnabled()) {
            logins.endInvalid(streams.all(), policy);
        }
    }

    /** Discards the sessions that are being opened, because all streams are ended. Any thread may call this method. */
    void clear() {
        openings.clear();
        successors.clear();
        limit.clear();
        quotas.clear();
    }

    /** Attaches the session to the stream, and ends an older stream of the session. */
    private void attach(LeaderTerm term, SessionStream stream, SessionId session, SessionRow row) {
        term.leases().attach(session, row, System.nanoTime());
        SessionStream before = streams.attach(session, stream);
        stream.identity.attached(new Caller(row.getUser(), session.value()));
        stream.welcome(session, quotas.attached(session, stream), welcome(term, stream, session, row));
        streams.notices().welcomed(stream, row.getTtl() / 1_000_000);
        logins.endInvalid(List.of(stream), term.kernel().policy()); // the rules may have changed since Hello
        if (before != null && before != stream) {
            before.refuse("The session has a newer connection.", true);
        }
        if (stream.isClosed()) {
            streams.remove(stream);
        }
    }

    /**
     * Returns a millisecond for each session without a connection. A leader resumes sessions faster than that, so the
     * deferrals end after the last return, one after the other.
     */
    private static int deferMillis(int unconnected, long ttlMillis) {
        return (int) Math.min(ttlMillis, unconnected - unconnected % DEFERRAL_STEP_MILLIS);
    }

    private Welcome welcome(LeaderTerm term, SessionStream stream, SessionId session, SessionRow row) {
        long ttlMillis = row.getTtl() / 1_000_000;
        return Welcome.newBuilder()
                .setSession(SessionKey.newBuilder().setSession(session.value()).setSecret(row.getSecret()))
                .setTtlMillis(ttlMillis)
                .setGraceMillis(config.sessions().grace().toMillis())
                .setMaxInFlight(config.limits().inFlight())
                .setMaxValueBytes(config.limits().valueBytes())
                .setMaxKeyBytes(Limits.KEY_BYTES)
                .setMaxFrameBytes(Limits.FRAME_BYTES)
                .setNode(config.self().name())
                .addAllMembers(directory.members())
                .setLastSequence(row.getLastSequence())
                .setClusterVersion(leadership.version())
                .setCluster(directory.cluster())
                .setRelays(true)
                .setRestsWithEntries(config.sessions().restWithEntries())
                .setSendsNotices(streams.notices().contains(stream))
                .setDeferMillis(deferMillis(term.leases().unconnected(streams.attached()), ttlMillis))
                .build();
    }
}
