// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.history;

import io.holdfast.protocol.v1.Feed;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.statemachine.store.Key;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Feeds and bounds of the history after an entry. Immutable, so any thread may use it.
 *
 * @param revision the revision after the entry; the events of later entries have greater ones
 * @param feeds {@link FeedRules#start} of each feed, by {@link FeedRules#key}
 * @param floor the revision up to which the history has removed the events of all feeds
 * @param bytes the size that counts against {@link io.holdfast.protocol.Limits#HISTORY_BYTES}
 */
public record HistoryState(long revision, Map<Key, Long> feeds, long floor, long bytes) {
    /**
     * Returns why a watch cannot continue after a position. Returns null if the history has all events of the feed from
     * there to {@link #revision}, or if this state has not reached the position yet.
     */
    public @Nullable Refusal refusal(Feed feed, long after) {
        return after > revision ? null : refusal(feed, feeds.get(FeedRules.key(feed)), floor, after);
    }

    /** @param since null if the feed does not exist */
    static @Nullable Refusal refusal(Feed feed, @Nullable Long since, long floor, long after) {
        if (since == null) {
            return compacted("The cluster keeps no events of " + FeedRules.text(feed)
                    + ": no client has subscribed to it in the last ten minutes.");
        }
        long oldest = Math.max(since, floor);
        return after < oldest
                ? compacted("The cluster has the events of " + FeedRules.text(feed) + " only after revision " + oldest
                        + ", but the watch needs those after " + after + ".")
                : null;
    }

    private static Refusal compacted(String cause) {
        return Refusal.newBuilder()
                .setCode(RefusalCode.COMPACTED)
                .setDetail(cause + " Read the current state, and watch after its revision.")
                .build();
    }
}
