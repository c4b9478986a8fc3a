// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.watch;

import io.holdfast.protocol.v1.Feed;
import io.holdfast.server.access.FairTasks;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the history in the store for watchers that are behind the {@link RecentBatches}, and keeps the last pages for
 * all of them. A watcher holds no page, so their number does not matter for the heap. Safe for any thread.
 */
final class HistoryPages {
    private static final Logger LOG = LoggerFactory.getLogger(HistoryPages.class);

    /** Bytes of stored batches after which a page takes no further one. */
    private static final int PAGE_BYTES = 256 << 10;
    /** Maximum weight of the pages, apart from the newest one. */
    private static final long KEPT_BYTES = 16 << 20;
    /** Estimated bytes of an empty page on the heap, with the name of its feed. */
    private static final int OVERHEAD = 2_048;

    private final WatchedNode node;
    private final FairTasks reader;
    private final WatchMetrics metrics;
    private final TreeMap<Start, Page> pages =
            new TreeMap<>(Comparator.comparing((Start start) -> start.feed().getName())
                    .thenComparing(start -> start.feed().getPrefix())
                    .thenComparingLong(Start::after));
    private final Queue<Start> oldestFirst = new ArrayDeque<>();
    private long weight;

    private record Start(Feed feed, long after) {}

    /** @param reader one thread, which may block */
    HistoryPages(WatchedNode node, Executor reader, WatchMetrics metrics) {
        this.node = node;
        this.reader = new FairTasks(reader);
        this.metrics = metrics;
    }

    /** Returns a page with the events of a feed that follow a revision; null if none is in memory. */
    synchronized @Nullable Page find(Feed feed, long position) {
        Map.Entry<Start, Page> nearest = pages.floorEntry(new Start(feed, position));
        return nearest != null
                        && nearest.getKey().feed().equals(feed)
                        && nearest.getValue().continues(position)
                ? nearest.getValue()
                : null;
    }

    /** Receives the end of a {@link #load}, on the thread that reads. */
    interface Listener {
        /** Returns false if the watch has ended, so that its request needs no read. */
        boolean isWaiting();

        /** Receives false if the history lacks these events, or if the store cannot be read now. */
        void loaded(boolean isFound);
    }

    /** Reads the page that follows a revision. Each watcher has at most one such request, which bounds the queue. */
    void load(long user, Feed feed, long position, Listener listener) {
        try {
            reader.execute(
                    user,
                    () -> listener.loaded(
                            listener.isWaiting() && (find(feed, position) != null || read(new Start(feed, position)))));
        } catch (RejectedExecutionException e) { // the node stops
            listener.loaded(false);
        }
    }

    private boolean read(Start start) {
        metrics.historyRead();
        try {
            Optional<Page> page = node.history(start.feed(), start.after(), PAGE_BYTES)
                    .map(stored -> new Page(
                            start.after(),
                            stored.through(),
                            stored.batches().stream().map(EncodedBatch::new).toList()))
                    .filter(found -> found.continues(start.after()));
            page.ifPresent(found -> keep(start, found));
            return page.isPresent();
        } catch (RuntimeException e) { // if the store is damaged, the next entry fails, and that stops the node
            LOG.warn("history not read; will retry after={} cause={}", start.after(), e.toString());
            return false;
        }
    }

    private synchronized void keep(Start start, Page page) {
        while (weight > KEPT_BYTES) {
            weight -= OVERHEAD
                    + Objects.requireNonNull(pages.remove(oldestFirst.remove())).weight();
        }
        pages.put(start, page);
        oldestFirst.add(start);
        weight += OVERHEAD + page.weight();
    }
}
