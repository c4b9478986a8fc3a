// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.semaphore;

import io.holdfast.client.internal.session.Session;
import io.holdfast.client.internal.session.SessionState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The permits that the sessions of a client hold, for each semaphore whose permits have an owner. All instances of a
 * client share this object.
 *
 * <p>When a session is lost, the cluster returns its permits. The code that has acquired them does not know this, and
 * releases them later. Without this record, the cluster would then add permits that do not exist.
 */
public final class HeldPermits {
    private final Map<Long, Map<Session, Long>> held = new HashMap<>();
    private final UnansweredPermits unanswered = new UnansweredPermits();

    /** Registers an acquire that is about to be sent, and whose caller does not wait for the reply. */
    UnansweredPermits.Acquire asking(long semaphore, long permits) {
        return unanswered.add(semaphore, permits);
    }

    /** Records the grant of such an acquire in one step, so that a release finds either the acquire or its permits. */
    synchronized void took(
            UnansweredPermits.Acquire asked, long semaphore, Session session, long permits, long revision) {
        ended(asked);
        took(semaphore, session, permits);
        asked.grant.complete(new UnansweredPermits.Grant(revision, returned -> gaveBack(semaphore, session, returned)));
    }

    void ended(UnansweredPermits.Acquire asked) {
        unanswered.remove(asked);
    }

    synchronized void took(long semaphore, Session session, long permits) {
        held.computeIfAbsent(semaphore, absent -> new HashMap<>()).merge(session, permits, Long::sum);
    }

    /** Removes permits that were returned. */
    synchronized void gaveBack(long semaphore, Session session, long permits) {
        Map<Session, Long> sessions = held.get(semaphore);
        if (sessions != null) {
            take(sessions, session, permits);
            if (sessions.isEmpty()) {
                held.remove(semaphore);
            }
        }
    }

    /**
     * Removes the permits that are about to be released. Begins with those of current sessions, followed by those of
     * lost ones, and by those of unanswered acquires.
     *
     * @param released gets the revision of the release if it succeeds
     */
    synchronized Returning returning(long semaphore, long permits, CompletableFuture<Long> released) {
        Map<Session, Long> sessions = held.getOrDefault(semaphore, Map.of());
        Map<Session, Long> current = new HashMap<>();
        long left = permits;
        for (Session session : List.copyOf(sessions.keySet())) {
            if (session.state() != SessionState.LOST) {
                long taken = take(sessions, session, left);
                current.put(session, taken);
                left -= taken;
            }
        }
        Map<Session, Long> expired = new HashMap<>();
        for (Session session : List.copyOf(sessions.keySet())) {
            if (session.state() == SessionState.LOST) {
                long taken = take(sessions, session, left);
                expired.put(session, taken);
                left -= taken;
            }
        }
        if (sessions.isEmpty()) {
            held.remove(semaphore);
        }
        unanswered.claim(semaphore, left, released);
        return new Returning(current, expired);
    }

    /** Adds permits again whose release has failed. */
    synchronized void undo(long semaphore, Returning refused) {
        refused.current().forEach((session, permits) -> took(semaphore, session, permits));
        refused.expired().forEach((session, permits) -> took(semaphore, session, permits));
    }

    /**
     * The permits of one release.
     *
     * @param current the permits of sessions that are alive, which the release returns
     * @param expired the permits of lost sessions, which the cluster has already returned
     */
    record Returning(Map<Session, Long> current, Map<Session, Long> expired) {
        static final Returning NOTHING = new Returning(Map.of(), Map.of());

        /** Returns the number of permits that the cluster has already returned. */
        long lost() {
            return expired.values().stream().mapToLong(Long::longValue).sum();
        }
    }

    private static long take(Map<Session, Long> from, Session session, long permits) {
        long before = from.getOrDefault(session, 0L);
        long taken = Math.min(before, permits);
        if (taken == before) {
            from.remove(session);
        } else if (taken > 0) {
            from.put(session, before - taken);
        }
        return taken;
    }
}
