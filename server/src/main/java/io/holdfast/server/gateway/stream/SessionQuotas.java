// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import io.holdfast.protocol.SessionId;
import io.holdfast.server.access.Login;
import io.holdfast.server.access.Quota;
import io.holdfast.server.access.UserShares;
import io.holdfast.server.config.SecurityConfig;
import io.holdfast.server.gateway.admission.RequestRate;
import io.holdfast.server.metrics.LimitMetrics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Limits the sessions of each user and address, and the requests of each session. It counts the sessions that this
 * leader has opened or resumed. An existing session can always be resumed. Safe for any thread.
 */
final class SessionQuotas {
    private final Quota ofUsers;
    private final Quota ofAddresses;
    private final int requestsPerSecond;

    /** Sessions by their id, and those that are being opened by their stream. */
    private final Map<Object, Slot> slots = new HashMap<>();

    private final Multiset<Long> users = HashMultiset.create();

    private record Slot(Login login, @Nullable RequestRate rate) {}

    SessionQuotas(SecurityConfig.Quotas quotas, LimitMetrics metrics) {
        this.ofUsers = new Quota("limits.sessions-per-user", quotas.sessionsPerUser(), metrics);
        this.ofAddresses = new Quota("limits.sessions-per-address", quotas.sessionsPerAddress(), metrics);
        this.requestsPerSecond = quotas.requestsPerSecond();
    }

    /** Counts a session that a stream opens, until it is {@link #attached} or {@link #release}d. Returns a refusal. */
    synchronized @Nullable String begin(SessionStream stream) {
        Login login = stream.identity.login();
        slots.put(stream, new Slot(login, null));
        users.add(login.user());
        boolean isUserFull = ofUsers.take(login.name()) > 0;
        boolean isAddressFull = ofAddresses.take(login.address()) > 0;
        if (!isUserFull && !isAddressFull) {
            return null;
        }
        release(stream);
        return isUserFull
                ? "The user " + ofUsers.refuse(login.name())
                : "The address " + ofAddresses.refuse(login.address());
    }

    /** Counts a session that has a stream. Returns the limit of its requests; null if there is none. */
    synchronized @Nullable RequestRate attached(SessionId session, SessionStream stream) {
        release(stream);
        Login login = stream.identity.login();
        return slots.computeIfAbsent(session, id -> {
                    users.add(login.user());
                    ofUsers.take(login.name());
                    ofAddresses.take(login.address());
                    return new Slot(
                            login,
                            requestsPerSecond == 0 ? null : new RequestRate(requestsPerSecond, System.nanoTime()));
                })
                .rate();
    }

    /** Returns the number of sessions of the caller's user; 0 if it has no user. */
    synchronized int sessionsOf(Login login) {
        return login.user() == UserShares.NO_USER ? 0 : users.count(login.user());
    }

    /** Ends the count of a session, or of a stream that opens one. */
    synchronized void release(Object sessionOrStream) {
        Slot slot = slots.remove(sessionOrStream);
        if (slot != null) {
            users.remove(slot.login().user());
            ofUsers.release(slot.login().name());
            ofAddresses.release(slot.login().address());
        }
    }

    /** Ends all counts, because all streams are ended. */
    synchronized void clear() {
        List.copyOf(slots.keySet()).forEach(this::release);
    }
}
