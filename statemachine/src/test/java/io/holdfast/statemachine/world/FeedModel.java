// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import static io.holdfast.statemachine.world.Violation.unless;

import io.holdfast.protocol.v1.Feed;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Reply;
import io.holdfast.protocol.v1.Subscribed;
import io.holdfast.statemachine.Script;
import io.holdfast.statemachine.history.FeedRules;
import io.holdfast.statemachine.history.HistoryState;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;

/** Model of the feeds, and of the floor of the history. A world is too small for the limit of bytes. */
final class FeedModel {
    static final long TTL = 600 * Script.SECOND;
    private static final long KEPT = 300 * Script.SECOND;

    /** Revisions at which the feeds were created. */
    final Map<Feed, Long> since = new LinkedHashMap<>();

    long floor;

    private final WorldModel world;
    private final Map<Feed, Long> deadlines = new LinkedHashMap<>();
    private final Deque<Kept> batches = new ArrayDeque<>();

    private record Kept(long revision, long until) {}

    FeedModel(WorldModel world) {
        this.world = world;
    }

    static boolean covers(Feed feed, String name) {
        return name.equals(feed.getName()) || (feed.getPrefix() && name.startsWith(feed.getName()));
    }

    boolean covers(String name) {
        for (Feed feed : since.keySet()) {
            if (covers(feed, name)) {
                return true;
            }
        }
        return false;
    }

    void subscribe(Feed feed) {
        if (feed.getName().startsWith("~") || (feed.getName().isEmpty() && !feed.getPrefix())) {
            world.refused(RefusalCode.INVALID_ARGUMENT);
            return;
        }
        world.done(reply -> {
            long created = since.computeIfAbsent(feed, _ -> reply.getRevision());
            return Reply.newBuilder()
                    .setSubscribed(Subscribed.newBuilder()
                            .setSince(created)
                            .setOldest(Math.max(created, floor))
                            .setTtlNanos(TTL));
        });
        deadlines.put(feed, world.now() + TTL);
    }

    void addBatch(long revision) {
        batches.add(new Kept(revision, world.now() + KEPT));
    }

    /** Ends overdue feeds and trims old batches, as far as the kernel did, and compares the rest. */
    void endEntry(HistoryState state, boolean hasWorkForAll) {
        since.keySet()
                .removeIf(feed -> deadlines.get(feed) <= world.now()
                        && (hasWorkForAll || !state.feeds().containsKey(FeedRules.key(feed))));
        unless(
                since.size() == state.feeds().size()
                        && since.keySet().stream()
                                .allMatch(feed ->
                                        since.get(feed).equals(state.feeds().get(FeedRules.key(feed)))),
                Invariant.WATCHES,
                "the feeds are %s, not %s",
                state.feeds(),
                since);
        while (!batches.isEmpty()
                && batches.peek().until() <= world.now()
                && (hasWorkForAll || batches.peek().revision() <= state.floor())) {
            floor = batches.remove().revision();
        }
        unless(floor == state.floor(), Invariant.WATCHES, "the floor is %s, not %s", state.floor(), floor);
    }
}
