// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import static io.holdfast.statemachine.world.Violation.unless;

import io.holdfast.protocol.v1.Feed;
import io.holdfast.protocol.v1.Value;
import io.holdfast.protocol.v1.WatchEvent;
import io.holdfast.statemachine.Kernel;
import io.holdfast.statemachine.history.Batch;
import io.holdfast.statemachine.history.HistoryPage;
import io.holdfast.statemachine.history.HistoryReader;
import io.holdfast.statemachine.history.WatchFilter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Checks W1 to W3 and W5. Watchers read the history in pages of any size, from the primary or from a follower that is
 * behind, was restarted or has a snapshot. They must get the events that {@link EventMirror} has checked.
 */
final class Watchers {
    private static final int WATCHERS = 4;

    private final SeededRandom random;
    private final FeedModel feeds;
    private final List<Watch> watches = new ArrayList<>();
    /** All batches that were ever committed, by their last revisions. */
    private final NavigableMap<Long, List<WatchEvent>> committed = new TreeMap<>();
    /** Model of the feeds after each entry. */
    private final List<Bounds> bounds = new ArrayList<>(List.of(new Bounds(Map.of(), 0)));

    private record Watch(Feed feed, String keyPrefix, long position) {}

    private record Bounds(Map<Feed, Long> since, long floor) {}

    Watchers(SeededRandom random, FeedModel feeds) {
        this.random = random;
        this.feeds = feeds;
    }

    /** Notes an entry, and lets one watcher read from one of the nodes. */
    void step(List<Batch> batches, Kernel primary, Kernel follower) {
        batches.forEach(batch -> committed.put(batch.revision(), batch.events()));
        bounds.add(new Bounds(Map.copyOf(feeds.since), feeds.floor));
        if (watches.size() < WATCHERS && !feeds.since.isEmpty()) {
            watches.add(start(primary.revision()));
        }
        if (!watches.isEmpty()) {
            read(watches.remove(random.below(watches.size())), random.oneIn(3) ? follower : primary);
        }
    }

    /** Starts at a position where an error of one revision shows. */
    private Watch start(long revision) {
        Feed feed = random.pick(List.copyOf(feeds.since.keySet()));
        long near = random.pick(List.of(0L, feeds.floor, feeds.since.get(feed), revision, revision - 20));
        return new Watch(feed, random.pick(List.of("", "", "a", "k")), Math.max(0, near + random.below(3) - 1));
    }

    private void read(Watch watch, Kernel node) {
        long after = watch.position();
        long maxBytes = random.pick(List.of(1L, 200L, Long.MAX_VALUE));
        HistoryPage page = new HistoryReader(node.view(), node.revision())
                .read(new WatchFilter(watch.feed(), watch.keyPrefix()), after, maxBytes);
        Bounds state = bounds.get((int) node.appliedIndex());
        boolean isCompacted = after <= node.revision()
                && after < Math.max(state.floor(), state.since().getOrDefault(watch.feed(), Long.MAX_VALUE));
        unless(
                (page.ended() != null) == isCompacted
                        && (node.history().refusal(watch.feed(), after) != null) == isCompacted,
                Invariant.WATCHES,
                "%s got %s from %s",
                watch,
                page,
                state);
        if (!isCompacted) {
            check(watch, page, node.revision(), maxBytes);
            if (!random.oneIn(10)) {
                watches.add(new Watch(watch.feed(), watch.keyPrefix(), page.through()));
            }
        }
    }

    private void check(Watch watch, HistoryPage page, long revision, long maxBytes) {
        long after = watch.position();
        long last = Math.max(after, revision);
        unless(
                page.through() == last
                        || (page.through() > after && page.through() < last && maxBytes < Long.MAX_VALUE),
                Invariant.WATCHES,
                "%s moved to %s on a node at %s",
                watch,
                page.through(),
                revision);
        List<List<WatchEvent>> expected = committed.subMap(after, false, page.through(), true).values().stream()
                .map(batch ->
                        batch.stream().filter(event -> matches(watch, event)).toList())
                .filter(batch -> !batch.isEmpty())
                .toList();
        List<List<WatchEvent>> got = page.batches().stream().map(Batch::events).toList();
        unless(got.equals(expected), Invariant.WATCHES, "%s got %s, not %s", watch, got, expected);
    }

    private static boolean matches(Watch watch, WatchEvent event) {
        Value key =
                event.hasPut() ? event.getPut().getKey() : event.getRemoved().getKey();
        String lockKey = event.getGranted().getKey() + event.getReleased().getKey();
        boolean hasKey = event.hasPut() || event.hasRemoved() || !lockKey.isEmpty();
        return event.getRevision() > watch.position()
                && FeedModel.covers(watch.feed(), event.getName())
                && (!hasKey || (key.getText() + lockKey).startsWith(watch.keyPrefix()));
    }
}
