// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.watch;

import io.holdfast.protocol.v1.Feed;
import io.holdfast.statemachine.history.WatchFilter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Finds the groups that an event matches, without examining the others. Only one event loop uses the index. */
final class WatchIndex {
    /** Groups by their name, and then by their key prefix. */
    private final Map<String, NavigableMap<String, WatchGroup>> names = new HashMap<>();
    /** Groups by their name prefix, and then by their key prefix. */
    private final NavigableMap<String, NavigableMap<String, WatchGroup>> prefixes = new TreeMap<>();

    /** Returns the group of a filter. A new group begins at the revision of the loop. */
    WatchGroup groupOf(WatchFilter filter, long revision) {
        return mapOf(filter.feed())
                .computeIfAbsent(filter.feed().getName(), name -> new TreeMap<>())
                .computeIfAbsent(filter.keyPrefix(), prefix -> new WatchGroup(filter, revision));
    }

    void remove(WatchFilter filter) {
        mapOf(filter.feed()).computeIfPresent(filter.feed().getName(), (name, groups) -> {
            groups.remove(filter.keyPrefix());
            return groups.isEmpty() ? null : groups;
        });
    }

    private Map<String, NavigableMap<String, WatchGroup>> mapOf(Feed feed) {
        return feed.getPrefix() ? prefixes : names;
    }

    List<WatchGroup> groups() {
        List<WatchGroup> all = new ArrayList<>();
        names.values().forEach(groups -> all.addAll(groups.values()));
        prefixes.values().forEach(groups -> all.addAll(groups.values()));
        return all;
    }

    /** Passes each group that the event matches to the action. */
    void match(EncodedBatch.Event event, Consumer<WatchGroup> action) {
        NavigableMap<String, WatchGroup> ofName = names.get(event.name());
        if (ofName != null) {
            matchKey(ofName, event, action);
        }
        if (!prefixes.isEmpty()) {
            forPrefixes(prefixes, event.name(), groups -> matchKey(groups, event, action));
        }
    }

    private static void matchKey(
            NavigableMap<String, WatchGroup> groups, EncodedBatch.Event event, Consumer<WatchGroup> action) {
        String key = event.key();
        if (key == null) {
            groups.values().forEach(action);
        } else {
            forPrefixes(groups, key, action);
        }
    }

    /**
     * Passes the value of each key with which the text begins. Such a key is not greater than the text. If the greatest
     * key that is left is no prefix, then only prefixes of the part that it shares with the text remain.
     */
    private static <T> void forPrefixes(NavigableMap<String, T> map, String text, Consumer<T> action) {
        Map.Entry<String, T> next = map.floorEntry(text);
        while (next != null) {
            String key = next.getKey();
            if (text.startsWith(key)) {
                action.accept(next.getValue());
                next = map.lowerEntry(key);
            } else {
                int shared = 0;
                while (key.charAt(shared) == text.charAt(shared)) {
                    shared++;
                }
                next = map.floorEntry(text.substring(0, shared));
            }
        }
    }
}
