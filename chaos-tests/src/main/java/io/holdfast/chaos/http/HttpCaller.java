// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.http;

import io.holdfast.chaos.cluster.Await;
import io.holdfast.chaos.history.Recorder;
import io.holdfast.chaos.history.RunKeys;
import java.time.Duration;

/** Counterpart of a Java client: keeps one session alive, and replaces it after its end. Safe for any thread. */
public final class HttpCaller {

    /** Keep-alives overlap, so a lost one or a silent node does not delay the next. */
    private static final int KEEP_ALIVE_MILLIS = 600;

    private final LossyProxy proxy;
    private final Recorder recorder;
    private final Duration ttl;
    private final HttpSession none;
    private volatile HttpSession current;
    private volatile boolean isClosed;

    /** Creates a caller that has no session until a thread runs {@link #keepSessions}. */
    public HttpCaller(LossyProxy proxy, Recorder recorder, Duration ttl) {
        this.proxy = proxy;
        this.recorder = recorder;
        this.ttl = ttl;
        this.none = HttpSession.none(proxy);
        this.current = none;
    }

    /** Opens one session after the other, until the caller is closed. */
    public void keepSessions(Runnable onLoss) {
        while (!isClosed) {
            HttpSession session;
            try {
                session = HttpSession.open(proxy, recorder.worker(), ttl);
            } catch (UnknownOutcomeException e) {
                continue;
            }
            current = session;
            while (isUsable(session)) {
                proxy.later(0, session::keepAlive);
                Await.pause(KEEP_ALIVE_MILLIS);
            }
            current = none;
            if (session.ended.isDone() && !isClosed) {
                recordLoss(session);
                onLoss.run();
            }
        }
    }

    /** The note names no session: its rule would count from the last call, but only keep-alives extend this lease. */
    private void recordLoss(HttpSession session) {
        long ended = session.ended.join();
        recorder.noteAt(ended, RunKeys.SESSION, "lost", "HTTP session " + session.id, 0L);
        if (ended < session.leaseEnd()) {
            recorder.note(RunKeys.ERROR, "session", "the session " + session.id + " ended within its lease");
        }
    }

    private static boolean isUsable(HttpSession session) {
        return session.id != 0 && !session.ended.isDone() && !session.isAbandoned;
    }

    /** Returns the current session, and waits while there is none. */
    public HttpSession session() {
        HttpSession session = current;
        while (!isUsable(session)) {
            Await.pause(50);
            session = current;
        }
        return session;
    }

    public HttpSession withoutSession() {
        return none;
    }

    public LossyProxy proxy() {
        return proxy;
    }

    /** Returns the id of the current session; 0 if there is none. */
    public long sessionId() {
        return current.id;
    }

    /** Returns the latest time since which the cluster has acknowledged both a call and a keep-alive. */
    public long servedSince() {
        HttpSession session = current;
        return Math.min(session.confirmed.get(), recorder.file().newestAcknowledged(session.id));
    }

    /** Closes the session. */
    public void close() {
        HttpSession last = session();
        isClosed = true;
        try {
            last.query("sessions/close", "").ok();
        } catch (UnknownOutcomeException e) {
            // A keep-alive has received the end before the answer.
        }
    }
}
