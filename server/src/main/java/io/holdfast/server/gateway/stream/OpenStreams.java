// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import io.holdfast.server.access.UserShares;
import io.holdfast.server.metrics.LimitMetrics;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Open session streams of a node, limited to {@code limits.connections}. New streams above the limit are refused. With
 * authentication, they may use the reserve of {@link UserShares}, which is checked when their user is known.
 */
final class OpenStreams {
    static final String NAME = "limits.connections";

    private final int limit;
    private final LimitMetrics metrics;
    private final UnopenedStreams unopened;
    private final Set<SessionStream> streams = ConcurrentHashMap.newKeySet();
    private final BooleanSupplier hasUsers;
    private final UserShares shares;
    private final Map<SessionStream, Long> users = new ConcurrentHashMap<>();

    /**
     * @param unopened holds the streams that have sent no Hello
     * @param hasUsers returns whether each stream needs a user
     */
    OpenStreams(int limit, UnopenedStreams unopened, BooleanSupplier hasUsers, LimitMetrics metrics) {
        this.hasUsers = hasUsers;
        this.shares = new UserShares(limit);
        this.limit = limit;
        this.unopened = unopened;
        this.metrics = metrics;
        metrics.watch(NAME, limit, this, OpenStreams::size);
    }

    /** Adds a new stream, and refuses it if there are too many. */
    void add(SessionStream stream, long now) {
        streams.add(stream);
        if (streams.size() - (hasUsers.getAsBoolean() ? UserShares.reserve(limit) : 0) > limit) {
            stream.refuse(refusal(), true);
        } else {
            unopened.add(stream, now);
        }
    }

    /** Counts a stream for its user. Returns why the user may have no more streams; null if it may. */
    @Nullable
    String loggedIn(SessionStream stream, long user) {
        if (!shares.tryTake(user)) {
            return refusal();
        }
        release(users.put(stream, user));
        if (!streams.contains(stream)) { // it has ended during the login
            release(users.remove(stream));
        }
        return null;
    }

    private void release(@Nullable Long user) {
        if (user != null) {
            shares.release(user);
        }
    }

    private String refusal() {
        metrics.refused(NAME);
        return "This node has reached its limit of " + limit + " open connections (" + NAME
                + "). Close unused clients, or raise the limit on all nodes.";
    }

    /** Removes a stream that has ended. */
    void remove(SessionStream stream) {
        streams.remove(stream);
        release(users.remove(stream));
        unopened.remove(stream);
    }

    /** Returns the streams that are open now. */
    List<SessionStream> all() {
        return List.copyOf(streams);
    }

    int size() {
        return streams.size();
    }
}
