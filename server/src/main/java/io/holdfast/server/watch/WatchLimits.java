// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.watch;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import io.holdfast.protocol.v1.Feed;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.server.access.Login;
import io.holdfast.server.access.Quota;
import io.holdfast.server.access.UserShares;
import io.holdfast.server.metrics.LimitMetrics;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Limits the number of watches, and the bytes that gRPC holds for them. Safe for any thread.
 *
 * <p>A watch has one message in flight. It may always have {@value #OWN_BYTES} bytes, and more while a shared pool has
 * room. So clients that read nothing can make the messages of others smaller, but cannot stop them.
 */
final class WatchLimits {
    static final String PER_NODE = "limits.watches";
    static final String PER_USER = "limits.watches-per-user";
    static final String PER_CONNECTION = "watches-per-connection";
    static final String UNSENT = "watch-unsent-bytes";

    /** Less than the calls of a connection: a call above that limit would wait in the client, without a refusal. */
    static final int WATCHES_PER_CONNECTION = 960;

    static final int OWN_BYTES = 4 << 10;
    static final int MESSAGE_BYTES = 64 << 10;
    static final long POOL_BYTES = 32 << 20;

    /** Feeds of the started watches, for the console. */
    final Multiset<Feed> feeds = ConcurrentHashMultiset.create();

    private final int perNode;
    private final int perUser;
    private final LimitMetrics metrics;
    private final UserShares shares;
    private final Quota ofUsers;
    private final Multiset<Object> ofConnections = HashMultiset.create();
    private final AtomicLong pooled = new AtomicLong();

    /** @param perUser 0 for no limit */
    WatchLimits(int perNode, int perUser, LimitMetrics metrics) {
        this.perNode = perNode;
        this.perUser = perUser;
        this.metrics = metrics;
        this.shares = new UserShares(perNode);
        this.ofUsers = new Quota(PER_USER, perUser, metrics);
        metrics.watch(PER_NODE, perNode, shares, UserShares::used);
        metrics.watch(PER_CONNECTION, WATCHES_PER_CONNECTION, this, WatchLimits::mostOfOneConnection);
        metrics.watch(UNSENT, POOL_BYTES, pooled, AtomicLong::get);
    }

    private synchronized int mostOfOneConnection() {
        return ofConnections.entrySet().stream()
                .mapToInt(Multiset.Entry::getCount)
                .max()
                .orElse(0);
    }

    /** Counts a watch and returns null; or returns why it is refused. */
    synchronized @Nullable Refusal take(Login login, Object connection) {
        if (ofConnections.count(connection) >= WATCHES_PER_CONNECTION) {
            return refuse("This connection", WATCHES_PER_CONNECTION, PER_CONNECTION, "use another connection");
        }
        if (ofUsers.take(login.name()) > 0) {
            ofUsers.release(login.name());
            return refuse("The user '" + login.name() + "'", perUser, PER_USER, "raise the limit on all nodes");
        }
        if (!shares.tryTake(login.user())) {
            ofUsers.release(login.name());
            return refuse("This node", perNode, PER_NODE, "raise the limit on all nodes");
        }
        ofConnections.add(connection);
        return null;
    }

    private Refusal refuse(String owner, int limit, String name, String remedy) {
        metrics.refused(name);
        return Refusal.newBuilder()
                .setCode(RefusalCode.RESOURCE_EXHAUSTED)
                .setBound(name)
                .setDetail(owner + " has reached the limit of " + limit + " open watches (" + name
                        + "). Close unused watches, watch a prefix instead of many names, or " + remedy + ".")
                .build();
    }

    /** Ends a watch that {@link #take} has counted. */
    synchronized void release(Login login, Object connection) {
        ofConnections.remove(connection);
        ofUsers.release(login.name());
        shares.release(login.user());
    }

    /** Returns the number of open watches. */
    int open() {
        return shares.used();
    }

    /** Returns the maximum size of the next message of a watch. */
    int messageBytes() {
        return (int) Math.max(OWN_BYTES, Math.min(MESSAGE_BYTES, OWN_BYTES + POOL_BYTES - pooled.get()));
    }

    /** Notes that a watch has replaced its message in flight. A size of 0 stands for no message. */
    void inFlight(int previousBytes, int bytes) {
        int change = Math.max(OWN_BYTES, bytes) - Math.max(OWN_BYTES, previousBytes);
        if (change != 0) {
            pooled.addAndGet(change);
        }
    }
}
