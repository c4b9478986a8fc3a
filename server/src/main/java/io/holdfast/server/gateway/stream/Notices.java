// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import io.holdfast.protocol.v1.Member;
import io.holdfast.protocol.v1.Notice;
import io.holdfast.server.gateway.log.Confirmations;
import io.holdfast.server.gateway.log.LeaderTerm;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Sends notices to the clients that accept them: the members, the time to confirm a keep-alive, and the proof that
 * their stream works. {@code session.proto} has the rules. Safe for any thread.
 */
final class Notices {
    /** Time after which a waiting Hello needs the next notice. That takes a round, and the client waits 500 ms. */
    static final long WAITING_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Streams from which the lag of the event loops counts. The attempts of fewer clients overload no leader. */
    static final int FLEET = 100;

    /** Longest time for which a client stays with a silent leader. It adds twice the reported time. */
    private static final long SILENCE_MILLIS = 1_200;

    /** Bytes between two keep-alives from which a connection receives requests. Pings of HTTP/2 are fewer. */
    private static final long PROGRESS_BYTES = 256;

    private final ClusterDirectory directory;
    private final Confirmations confirmations;
    private final FlowControl flow;
    private final LoopLag lag = new LoopLag(System::nanoTime);
    private final Map<SessionStream, Listener> listeners = new ConcurrentHashMap<>();
    private final Set<Listener> waiting = ConcurrentHashMap.newKeySet();
    private volatile Notice current = Notice.getDefaultInstance();
    private volatile int lagMillis;

    /** Stream that accepts notices. The object guards the fields that are not volatile. */
    private static final class Listener {
        final SessionStream stream;
        Notice sent = Notice.getDefaultInstance();
        volatile long sentAt;
        volatile boolean awaitsRound;
        long receivedBytes;
        long ttlMillis;
        volatile int lagMillis;

        Listener(SessionStream stream, long now) {
            this.stream = stream;
            this.sentAt = now;
        }
    }

    Notices(ClusterDirectory directory, Confirmations confirmations, FlowControl flow) {
        this.flow = flow;
        this.directory = directory;
        this.confirmations = confirmations;
    }

    /** Adds a stream whose Hello accepts notices, and waits for the log. */
    void add(SessionStream stream, long now) {
        Listener listener = new Listener(stream, now);
        listeners.put(stream, listener);
        waiting.add(listener);
        if (stream.isClosed()) {
            var _ = remove(stream);
        }
    }

    boolean contains(SessionStream stream) {
        return listeners.containsKey(stream);
    }

    /** Reports a lag right after Welcome, because the client could leave before its first keep-alive is read. */
    void welcomed(SessionStream stream, long ttlMillis) {
        Listener listener = listeners.get(stream);
        if (listener == null) {
            return;
        }
        synchronized (listener) {
            listener.ttlMillis = ttlMillis;
            Notice facts = factsFor(listener, ttlMillis);
            if (listener.lagMillis > 0) {
                listener.sent = facts;
                stream.notice(facts);
            }
        }
    }

    /** Adds as much of the lag as leaves the client half of that lease to find the successor of a silent leader. */
    private Notice factsFor(Listener listener, long leaseMillis) {
        Notice facts = current;
        long most = (leaseMillis / 2 - SILENCE_MILLIS) / 2 / 100 * 100;
        int millis = Math.clamp(most, 0, lagMillis);
        listener.lagMillis = millis;
        return millis > facts.getConfirmMillis()
                ? facts.toBuilder().setConfirmMillis(millis).build()
                : facts;
    }

    /** Removes a stream that has ended. Returns the nanoseconds by which the lag delays the reaction of its client. */
    long remove(SessionStream stream) {
        Listener listener = listeners.remove(stream);
        if (listener == null) {
            return 0;
        }
        waiting.remove(listener);
        return TimeUnit.MILLISECONDS.toNanos(2L * listener.lagMillis);
    }

    /** Reads the current facts, and sends them to the clients that wait for Welcome. */
    void tick(LeaderTerm term, long now) {
        List<Member> members = directory.members();
        int millis = confirmations.recentMillis();
        lagMillis = lag.millis();
        // Each keep-alive compares the facts, which is fast for the same object.
        if (millis != current.getConfirmMillis() || !members.equals(current.getMembersList())) {
            current = Notice.newBuilder()
                    .addAllMembers(members)
                    .setConfirmMillis(millis)
                    .build();
        }
        if (waiting.isEmpty()) {
            return; // the set keeps the capacity of its largest burst, and an iterator visits all of it
        }
        waiting.removeIf(listener -> listener.stream.session() != null);
        for (Listener listener : waiting) {
            if (listener.awaitsRound) {
                listener.sentAt = now;
            } else if (now - listener.sentAt >= WAITING_NANOS) {
                listener.awaitsRound = true;
                // A leader that was replaced without noticing it must not keep the client from its successor.
                var _ = confirmations.add(term, () -> stillWaits(listener));
            }
        }
    }

    private void stillWaits(Listener listener) {
        if (listener.stream.session() == null && listener.stream.unsentBytes() == 0) {
            listener.stream.notice(current);
        }
        listener.awaitsRound = false;
    }

    /**
     * Sends a notice after a keep-alive of the stream's session, if one is due.
     *
     * @param isOnStream whether the keep-alive has arrived over this stream, so that its answer is the proof
     * @param isResting whether it continues a rest, which may take a third of the TTL
     */
    void keepAlive(SessionStream stream, boolean isOnStream, boolean isResting) {
        Listener listener = listeners.get(stream);
        if (listener == null) {
            return;
        }
        ScheduledExecutorService loop = stream.identity.eventLoop();
        if (loop != null && listeners.size() >= FLEET) {
            lag.probe(loop);
        }
        synchronized (listener) { // so that older facts cannot overtake newer ones
            Notice facts = factsFor(listener, isResting ? listener.ttlMillis * 2 / 3 : listener.ttlMillis);
            long received = stream.identity.receivedBytes();
            boolean isBusy = received - listener.receivedBytes >= PROGRESS_BYTES || flow.isPaused(stream);
            boolean hasChanged = !facts.equals(listener.sent);
            listener.receivedBytes = received;
            listener.sent = facts;
            if (hasChanged || (isBusy && !isOnStream && stream.unsentBytes() == 0)) {
                stream.notice(facts);
            }
        }
    }
}
