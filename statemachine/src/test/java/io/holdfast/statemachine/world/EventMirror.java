// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import static io.holdfast.statemachine.world.Violation.unless;

import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.Value;
import io.holdfast.protocol.v1.WatchEvent;
import io.holdfast.statemachine.dict.CanonicalText;
import io.holdfast.statemachine.history.Batch;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks W4. It reads each object from the model once, when its name gets a feed, and then follows only its events. At
 * each position where a query could read, the copy must equal the model, and all later events must have greater
 * revisions.
 */
final class EventMirror {
    private final WorldModel world;
    private final Map<String, Copy> copies = new TreeMap<>();
    private final Deque<Batch> pending = new ArrayDeque<>();
    /** Revision of the last position or batch. */
    private long passed;
    /** Number of feeds at the last position. */
    private int feeds;

    private static final class Copy {
        final long id;
        final Kind kind;

        /** Null if the events do not determine it, for example after an event without contents. */
        @Nullable
        Object state;

        Copy(long id, Kind kind, @Nullable Object state) {
            this.id = id;
            this.kind = kind;
            this.state = state;
        }
    }

    EventMirror(WorldModel world) {
        this.world = world;
    }

    void add(List<Batch> batches) {
        pending.addAll(batches);
    }

    /** Applies the batches up to a position that the model has reached, and compares the copies with the model. */
    void reach(long revision) {
        while (!pending.isEmpty() && pending.peek().events().get(0).getRevision() <= revision) {
            long least = passed + 1;
            for (WatchEvent event : pending.remove().events()) {
                unless(
                        event.getRevision() >= least && event.getRevision() <= revision,
                        Invariant.EVENTS,
                        "%s is not between the revisions %s and %s",
                        event,
                        least,
                        revision);
                least = event.getRevision();
                apply(event);
            }
            passed = least;
        }
        passed = revision;
        boolean hasNewFeed = world.feeds.since.size() > feeds;
        feeds = world.feeds.since.size();
        world.names.forEach((name, object) -> compare(name, object, hasNewFeed));
        unless(world.names.keySet().containsAll(copies.keySet()), Invariant.EVENTS, "a deletion has no event");
    }

    /** Forgets the names whose feeds have ended with the entry. */
    void endEntry() {
        unless(pending.isEmpty(), Invariant.EVENTS, "%s are after their entry", pending);
        copies.keySet().removeIf(name -> !world.feeds.covers(name));
        feeds = world.feeds.since.size();
    }

    private void compare(String name, ObjectModel object, boolean hasNewFeed) {
        Copy copy = copies.get(name);
        if (copy == null) {
            if (world.feeds.covers(name)) {
                unless(hasNewFeed, Invariant.EVENTS, "the creation of %s has no event", name);
                copies.put(name, new Copy(object.id, object.kind, object.watched()));
            }
            return;
        }
        Object state = object.watched();
        unless(
                copy.id == object.id
                        && copy.kind == object.kind
                        && (state == null || copy.state == null || state.equals(copy.state)),
                Invariant.EVENTS,
                "the events of %s give %s, not %s",
                name,
                copy.state,
                state);
        copy.state = state;
    }

    private void apply(WatchEvent event) {
        unless(world.feeds.covers(event.getName()), Invariant.EVENTS, "%s has no feed", event);
        if (event.hasCreated()) {
            Copy created = new Copy(
                    event.getObject(),
                    event.getKind(),
                    KindGenerators.of(event.getKind()).watchedAtCreation());
            unless(copies.put(event.getName(), created) == null, Invariant.EVENTS, "%s, but it exists", event);
            return;
        }
        Copy copy = copies.get(event.getName());
        unless(copy != null && copy.id == event.getObject(), Invariant.EVENTS, "%s is of no object", event);
        if (event.hasDeleted()) {
            copies.remove(event.getName());
        } else if (copy.state != null) {
            copy.state = after(copy.state, event);
        }
    }

    private static @Nullable Object after(Object before, WatchEvent event) {
        return switch (event.getChangeCase()) {
            case PUT -> with(before, event.getPut().getKey(), event.getPut().getValue());
            case REMOVED -> with(before, event.getRemoved().getKey(), null);
            case CLEARED -> Map.of();
            case VALUE -> event.getValue();
            case FLAG -> from(before, !event.getFlag(), event.getFlag());
            case COUNT -> event.getCount();
            case GRANTED ->
                event.getGranted().getShared()
                        ? before
                        : from(
                                before,
                                List.of(),
                                List.of(event.getRevision(), event.getGranted().getSession()));
            case RELEASED ->
                event.getReleased().getShared()
                        ? before
                        : from(
                                before,
                                List.of(
                                        event.getReleased().getToken(),
                                        event.getReleased().getSession()),
                                List.of());
            case CHANGED -> null;
            default -> before;
        };
    }

    private static Object from(Object before, Object expected, Object after) {
        unless(Objects.equals(before, expected), Invariant.EVENTS, "an event needs %s, not %s", expected, before);
        return after;
    }

    /** Returns the entries with another value of a key; null removes the key. */
    private static Object with(Object entries, Value key, @Nullable Value value) {
        Map<Object, Object> after = new HashMap<>((Map<?, ?>) entries);
        Object before = after.remove(CanonicalText.text(key));
        unless(before != null || value != null, Invariant.EVENTS, "%s is removed, but does not exist", key);
        if (value != null) {
            after.put(CanonicalText.text(key), value);
        }
        return after;
    }
}
