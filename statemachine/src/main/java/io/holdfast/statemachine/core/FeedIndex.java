// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import io.holdfast.protocol.v1.Feed;
import io.holdfast.statemachine.history.FeedRules;
import io.holdfast.statemachine.rows.FeedRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.usage.Quotas;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Copy of FEEDS in memory: by name for each write, by deadline for each entry, and by user for the limit. */
final class FeedIndex {
    private final Set<String> names = new LinkedHashSet<>();
    private final NavigableSet<String> prefixes = new TreeSet<>();
    private final NavigableMap<FeedRow, Feed> byDeadline =
            new TreeMap<>(Comparator.comparingLong(FeedRow::getDeadline).thenComparingLong(FeedRow::getSince));
    private final Map<Long, Integer> ofUsers = new TreeMap<>();
    private final Map<Key, Long> since = new LinkedHashMap<>();
    /** Immutable copy of {@link #since}; null if that has changed. */
    private @Nullable Map<Key, Long> published;

    int size() {
        return byDeadline.size();
    }

    /** Returns the number of feeds that the user has created. */
    int createdBy(long user) {
        return ofUsers.getOrDefault(user, 0);
    }

    /** Returns whether a feed has the name, or a prefix of it. */
    boolean covers(String name) {
        return names.contains(name) || longestPrefix(name) != null;
    }

    /** Returns the feed of the name, or else that of its longest prefix; null if no feed covers it. */
    @Nullable
    Feed narrowest(String name) {
        return names.contains(name) ? Feed.newBuilder().setName(name).build() : ofPrefix(name);
    }

    /** Returns the next feed that covers all names of this one; null if there is none. */
    @Nullable
    Feed wider(Feed feed) {
        String name = feed.getName();
        if (!feed.getPrefix()) {
            return ofPrefix(name);
        }
        return name.isEmpty() ? null : ofPrefix(name.substring(0, name.length() - 1));
    }

    private @Nullable Feed ofPrefix(String name) {
        String prefix = longestPrefix(name);
        return prefix == null
                ? null
                : Feed.newBuilder().setName(prefix).setPrefix(true).build();
    }

    private @Nullable String longestPrefix(String name) {
        String prefix = prefixes.floor(name);
        while (prefix != null && !name.startsWith(prefix)) {
            prefix = prefixes.floor(Quotas.commonPrefix(name, prefix));
        }
        return prefix;
    }

    /** Returns the feed with the earliest deadline; null if there are no feeds. */
    Map.@Nullable Entry<FeedRow, Feed> first() {
        return byDeadline.firstEntry();
    }

    /** Returns {@link FeedRules#start} of each feed. It copies the map only after a change. */
    Map<Key, Long> since() {
        if (published == null) {
            published = Collections.unmodifiableMap(new LinkedHashMap<>(since));
        }
        return published;
    }

    void renew(Feed feed, FeedRow before, FeedRow after) {
        byDeadline.remove(before);
        byDeadline.put(after, feed);
    }

    void add(Feed feed, FeedRow row) {
        (feed.getPrefix() ? prefixes : names).add(feed.getName());
        byDeadline.put(row, feed);
        ofUsers.merge(row.getUser(), 1, Integer::sum);
        setStart(feed, row);
    }

    void setStart(Feed feed, FeedRow row) {
        since.put(FeedRules.key(feed), FeedRules.start(row));
        published = null;
    }

    void remove(Feed feed, FeedRow row) {
        (feed.getPrefix() ? prefixes : names).remove(feed.getName());
        byDeadline.remove(row);
        ofUsers.computeIfPresent(row.getUser(), (user, count) -> count == 1 ? null : count - 1);
        since.remove(FeedRules.key(feed));
        published = null;
    }
}
