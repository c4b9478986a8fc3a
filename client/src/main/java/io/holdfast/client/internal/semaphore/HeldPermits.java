// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.semaphore;

import io.holdfast.client.errors.SessionLostException;
import io.holdfast.client.internal.command.Recorder;
import io.holdfast.client.internal.session.Completion;
import io.holdfast.client.internal.session.Session;
import io.holdfast.client.internal.session.SessionState;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The permits that the sessions of a client hold, for each semaphore whose permits have an owner. All instances of a
 * client share this object.
 *
 * <p>When a session is lost, the cluster returns its permits. The code that has acquired them does not know this, and
 * releases them later. Without this record, the cluster would then add permits that do not exist.
 */
public final class HeldPermits {
    private final PermitCounts<Session> held = new PermitCounts<>();
    /** The part of the held permits that releases without an outcome return. */
    private final PermitCounts<Session> reserved = new PermitCounts<>();

    synchronized void took(long revision, long semaphore, Session session, long permits) {
        held.apply(revision, semaphore, session, permits);
    }

    /** Removes permits that the client returns in the background. */
    synchronized void gaveBack(long semaphore, Session session, long permits) {
        held.remove(semaphore, session, permits);
    }

    /** Reserves the permits for a release. Begins with those of the current session, followed by those of lost ones. */
    synchronized Release release(long semaphore, long permits) {
        Release release = new Release(semaphore, permits);
        long left = release.reserve(permits, false);
        release.reserve(left, true);
        return release;
    }

    /** One release. It can also return permits that are granted before it takes effect, or add new ones. */
    final class Release implements Recorder {
        private final long semaphore;
        private final long permits;
        private final Map<Session, Long> shares = new HashMap<>();
        private @Nullable Session current;
        private long lost;

        private Release(long semaphore, long permits) {
            this.semaphore = semaphore;
            this.permits = permits;
        }

        private long reserve(long wanted, boolean ofLostSessions) {
            long left = wanted;
            for (Map.Entry<Session, Long> holder : held.of(semaphore).entrySet()) {
                Session session = holder.getKey();
                long share = Math.min(
                        left, holder.getValue() - reserved.of(semaphore).getOrDefault(session, 0L));
                if (share > 0 && (session.state() == SessionState.LOST) == ofLostSessions) {
                    shares.merge(session, share, Long::sum);
                    reserved.add(semaphore, session, share);
                    left -= share;
                    if (ofLostSessions) {
                        lost += share;
                    } else {
                        current = session;
                    }
                }
            }
            return left;
        }

        /** Returns the session that must release its permits, because another one would add new ones. */
        @Nullable
        Session session() {
            return current;
        }

        /** Returns the number of permits that the cluster has already returned with their sessions. */
        long lost() {
            return lost;
        }

        /** Returns the number of permits in the command. */
        long sent() {
            return permits - lost;
        }

        @Override
        public void record(Completion completion, Session session) {
            synchronized (HeldPermits.this) {
                try {
                    held.apply(completion.reply().getRevision(), semaphore, session, -sent());
                } catch (SessionLostException e) { // the end of the session returns the permits
                    held.remove(semaphore, session, sent());
                } catch (RuntimeException refusal) {
                    end(false);
                    return;
                }
                if (current != null) {
                    reserved.remove(semaphore, current, Objects.requireNonNullElse(shares.remove(current), 0L));
                }
                end(true); // the shares of lost sessions
            }
        }

        /** Ends the reservation, and removes the reserved permits from the record if they were returned. */
        void end(boolean isReturned) {
            synchronized (HeldPermits.this) {
                shares.forEach((session, share) -> {
                    reserved.remove(semaphore, session, share);
                    held.remove(semaphore, session, isReturned ? share : 0);
                });
                shares.clear();
            }
        }
    }
}
