// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.watch;

import io.holdfast.client.internal.session.Completion;
import io.holdfast.client.internal.session.PendingRequest;
import io.holdfast.client.internal.session.SessionKeeper;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Feed;
import io.holdfast.protocol.v1.Subscribe;
import io.holdfast.protocol.v1.Subscribed;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The watches of a client by their feeds. Renews each feed while it has a watch, in whichever session the client has.
 * This class belongs to the control thread of {@link Watches}.
 */
final class Feeds {
    private static final Logger LOG = LoggerFactory.getLogger(Feeds.class);

    /** Part of its time to live after which a feed is renewed: three of ten minutes. */
    private static final double RENEWAL = 0.3;

    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long DOUBT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final SessionKeeper keeper;
    private final Executor control;
    private final Map<Feed, Renewal> all = new HashMap<>();

    private static final class Renewal {
        final Set<WatchDriver> watches = new LinkedHashSet<>();
        long renewedAt;
        long dueAt;
        boolean isUnderWay;

        void renewed(Subscribed subscribed) {
            renewedAt = System.nanoTime();
            dueAt = renewedAt + (long) (subscribed.getTtlNanos() * RENEWAL);
        }
    }

    Feeds(SessionKeeper keeper, Executor control) {
        this.keeper = keeper;
        this.control = control;
    }

    /** Returns the command that creates or renews a feed. */
    static Command.Builder subscribe(Feed feed) {
        return Command.newBuilder().setSubscribe(Subscribe.newBuilder().setFeed(feed));
    }

    /** Adds a watch whose feed was just renewed. */
    void add(WatchDriver watch, Subscribed subscribed) {
        Renewal renewal = all.computeIfAbsent(watch.spec.feed(), feed -> new Renewal());
        renewal.watches.add(watch);
        renewal.renewed(subscribed);
    }

    void remove(WatchDriver watch) {
        all.computeIfPresent(watch.spec.feed(), (feed, renewal) -> {
            renewal.watches.remove(watch);
            return renewal.watches.isEmpty() ? null : renewal;
        });
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    /**
     * Renews a feed early, because no node serves its watch. The session then finds out whether the reason is
     * permanent, such as a revoked token or another cluster.
     */
    void doubt(Feed feed) {
        Renewal renewal = all.get(feed);
        if (renewal != null && renewal.dueAt - renewal.renewedAt > DOUBT_NANOS) {
            renewal.dueAt = renewal.renewedAt + DOUBT_NANOS;
        }
    }

    /** Renews the feeds that are due, and passes the tick to the watches. */
    void tick() {
        long now = System.nanoTime();
        all.forEach((feed, renewal) -> {
            if (!renewal.isUnderWay && now - renewal.dueAt >= 0) {
                PendingRequest request = keeper.session().submit(PendingRequest.command(subscribe(feed)), false);
                renewal.isUnderWay = true;
                request.onCompletion(completion -> control.execute(() -> completed(feed, renewal, completion)));
            }
            renewal.watches.forEach(WatchDriver::tick);
        });
    }

    private static void completed(Feed feed, Renewal renewal, Completion completion) {
        renewal.isUnderWay = false;
        try {
            renewal.renewed(completion.reply().getSubscribed());
        } catch (RuntimeException e) {
            LOG.debug("feed not renewed name={}", feed.getName(), e);
            renewal.watches.forEach(watch -> watch.notRenewed(e));
            renewal.dueAt = System.nanoTime() + RETRY_NANOS;
        }
    }
}
