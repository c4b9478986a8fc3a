// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.watch;

import io.holdfast.statemachine.history.WatchFilter;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Watchers of one event loop that have the same filter. Only that loop uses the group. */
final class WatchGroup {
    final WatchFilter filter;
    final Set<Watcher> watchers = new LinkedHashSet<>();

    /** No event after this revision matches, up to the revision of the loop. */
    private long quietAfter;

    /** Batches of the current round with a matching event. */
    private List<EncodedBatch> matching = List.of();

    private long roundAfter;
    private @Nullable Message shared;

    /** Serialized response with the events in a range of revisions. */
    @SuppressWarnings("ArrayRecordComponent") // nobody compares messages or changes their bytes
    record Message(long after, long through, byte[] bytes) {}

    /** @param revision the revision of the loop */
    WatchGroup(WatchFilter filter, long revision) {
        this.filter = filter;
        this.quietAfter = revision;
    }

    /** Returns the last revision that a watcher at a position can reach without an event. */
    long skip(long position, long revision) {
        return position >= quietAfter ? Math.max(position, revision) : position;
    }

    /**
     * Adds a batch that has a matching event. Returns whether it is the first one of this round.
     *
     * @param after the revision of the loop before this round
     */
    boolean add(EncodedBatch batch, long after) {
        boolean isFirst = matching.isEmpty();
        if (isFirst) {
            catchUp(after);
            roundAfter = after;
            matching = new ArrayList<>();
        }
        if (quietAfter < batch.revision()) {
            matching.add(batch);
            quietAfter = batch.revision();
        }
        return isFirst;
    }

    /** Notes that the loop moves from one revision to a later one, and has not seen the batches between them. */
    void jump(long from, long to) {
        catchUp(from);
        quietAfter = to;
    }

    /** Moves the watchers that lack no event to a revision, so that they need not examine the batches before it. */
    private void catchUp(long revision) {
        for (Watcher watcher : watchers) {
            watcher.skipTo(revision);
        }
    }

    /** Returns the matching batches of this round, if they are all that a watcher at this position lacks. */
    @Nullable
    Page pageAfter(long position, long revision) {
        return matching.isEmpty() || position < roundAfter ? null : new Page(roundAfter, revision, matching);
    }

    /** Returns the response that another watcher at this position has received in this round; null if there is none. */
    @Nullable
    Message messageAfter(long position) {
        return shared != null && shared.after() == position ? shared : null;
    }

    /** Keeps a response for the other watchers, until the round ends. */
    void share(Message message) {
        if (!matching.isEmpty() && watchers.size() > 1 && message.after() == roundAfter) {
            shared = message;
        }
    }

    /** Forgets the batches and the response of the round. */
    void endRound() {
        matching = List.of();
        shared = null;
    }
}
