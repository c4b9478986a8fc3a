// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.history;

import io.holdfast.protocol.v1.Feed;
import io.holdfast.protocol.v1.Value;
import io.holdfast.protocol.v1.WatchEvent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Selects the events of one watch. Equal filters select the same events.
 *
 * @param keyPrefix the text with which the keys of events must begin; empty for all keys
 */
public record WatchFilter(Feed feed, String keyPrefix) {
    /**
     * Returns the events of the batch that match and have greater revisions than {@code after}.
     *
     * @return the batch itself if all its events are selected, so that it is not encoded again; null if none is
     */
    public @Nullable Batch select(Batch batch, long after) {
        List<WatchEvent> events = batch.events();
        int selected = 0;
        for (int i = 0; i < events.size(); i++) {
            selected += selects(events.get(i), after) ? 1 : 0;
        }
        if (selected == events.size()) {
            return batch;
        }
        return selected == 0
                ? null
                : Batch.of(
                        events.stream().filter(event -> selects(event, after)).toList());
    }

    private boolean selects(WatchEvent event, long after) {
        return event.getRevision() > after
                && FeedRules.covers(feed, event.getName())
                && (keyPrefix.isEmpty() || matchesKey(event));
    }

    private boolean matchesKey(WatchEvent event) {
        return switch (event.getChangeCase()) {
            case PUT -> matches(event.getPut().getKey());
            case REMOVED -> matches(event.getRemoved().getKey());
            case GRANTED -> matches(event.getGranted().getKey());
            case RELEASED -> matches(event.getReleased().getKey());
            default -> true;
        };
    }

    private boolean matches(Value key) {
        return key.getText().startsWith(keyPrefix);
    }

    /** Returns whether the key of a lock matches. It is empty unless the lock belongs to a table. */
    private boolean matches(String lockKey) {
        return lockKey.isEmpty() || lockKey.startsWith(keyPrefix);
    }
}
