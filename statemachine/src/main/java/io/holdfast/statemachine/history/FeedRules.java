// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.history;

import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Feed;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.statemachine.rows.FeedRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Tables;
import org.jspecify.annotations.Nullable;

/** Valid feeds, their keys, and the names that they cover. */
public final class FeedRules {
    private static final int NAME = 0;
    private static final int PREFIX = 1;

    private FeedRules() {}

    /** Returns why there can be no such feed; null if it is valid. */
    public static @Nullable Refusal refusal(Feed feed) {
        int bytes = feed.getNameBytes().size();
        if (bytes > Limits.NAME_BYTES) {
            return Refusal.newBuilder()
                    .setCode(RefusalCode.TOO_LARGE)
                    .setBound("name-bytes")
                    .setDetail(
                            "The name to watch has " + bytes + " bytes. It can have at most " + Limits.NAME_BYTES + ".")
                    .build();
        }
        if (bytes == 0 && !feed.getPrefix()) {
            return invalid("The name to watch is empty. To watch all objects, use the empty prefix.");
        }
        return feed.getName().startsWith("~")
                ? invalid("The name '" + feed.getName() + "' begins with '~', which is reserved for anonymous objects."
                        + " Only named objects can be watched.")
                : null;
    }

    private static Refusal invalid(String detail) {
        return Refusal.newBuilder()
                .setCode(RefusalCode.INVALID_ARGUMENT)
                .setDetail(detail)
                .build();
    }

    /** Returns whether the feed has the events of the object with that name. */
    public static boolean covers(Feed feed, String name) {
        return feed.getPrefix() ? name.startsWith(feed.getName()) : name.equals(feed.getName());
    }

    /** Returns the revision after which a feed lacks only the events that are too old for the history. */
    public static long start(FeedRow feed) {
        return Math.max(feed.getSince(), feed.getFloor());
    }

    /** Returns the key of the feed in FEEDS. */
    public static Key key(Feed feed) {
        return Tables.FEEDS.key(feed.getPrefix() ? PREFIX : NAME, feed.getName());
    }

    /** Returns the feed with that key in FEEDS. */
    public static Feed feed(Key key) {
        return Feed.newBuilder()
                .setName(key.text(1))
                .setPrefix(key.number(0) == PREFIX)
                .build();
    }

    /** Returns the feed for a message, for example {@code the prefix 'jobs/'}. */
    static String text(Feed feed) {
        return (feed.getPrefix() ? "the prefix '" : "'") + feed.getName() + "'";
    }
}
