// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Deliveries of one watch of a dict, in order. The call {@code write(n)} adds the elements 2n and 2n + 1 to the dict,
 * and {@code read} returns a revision and the size at that revision. Each delivery is a note {@code changes}: the id of
 * the watch, its start, 1 if it selects only even elements, its new position, and then a revision and an element for
 * each event.
 */
record WatchRecord(List<Operation> deliveries) {
    private static final int FIRST_EVENT = 4;

    record Event(long revision, long element) {}

    /** Returns the operations of each watched dict. */
    static List<List<Operation>> dicts(History history) {
        return history.objects("watch", "pinned-watch");
    }

    static List<WatchRecord> of(List<Operation> dict) {
        return Select.named(dict, "changes").stream()
                .collect(Collectors.groupingBy(note -> note.argument(0), TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(WatchRecord::new)
                .toList();
    }

    static long through(Operation delivery) {
        return delivery.argument(3);
    }

    static List<Event> events(Operation delivery) {
        List<Event> events = new ArrayList<>();
        for (int i = FIRST_EVENT; i < delivery.arguments().size(); i += 2) {
            events.add(new Event(delivery.argument(i), delivery.argument(i + 1)));
        }
        return events;
    }

    long after() {
        return deliveries.get(0).argument(1);
    }

    /** Returns the number of events that the watch selects of each write. */
    int eventsPerWrite() {
        return deliveries.get(0).argument(2) == 1 ? 1 : 2;
    }

    boolean selects(Event event) {
        return eventsPerWrite() == 2 || event.element() % 2 == 0;
    }

    Operation last() {
        return deliveries.get(deliveries.size() - 1);
    }

    /** Returns the last position. */
    long position() {
        return Math.max(after(), through(last()));
    }

    List<Event> allEvents() {
        return deliveries.stream().flatMap(each -> events(each).stream()).toList();
    }
}
