// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** Checks the guarantee W1, against the writes and against all other watches of the same dict. */
final class WatchEventsChecker implements Checker {
    @Override
    public String description() {
        return "A watch delivers exactly the events between its start and its position, in order and once.";
    }

    @Override
    public void check(History history, Findings findings) {
        for (List<Operation> dict : WatchRecord.dicts(history)) {
            Set<Long> written = Select.indexed(Select.possible(dict, "write"), write -> write.argument(0))
                    .keySet();
            List<WatchRecord> watches = WatchRecord.of(dict);
            NavigableMap<Long, Set<WatchRecord.Event>> known = new TreeMap<>();
            for (WatchRecord watch : watches) {
                watch.allEvents()
                        .forEach(event -> known.computeIfAbsent(event.revision(), absent -> new LinkedHashSet<>())
                                .add(event));
            }
            watches.forEach(watch -> check(watch, written, known, findings));
        }
    }

    private static void check(
            WatchRecord watch, Set<Long> written, NavigableMap<Long, Set<WatchRecord.Event>> known, Findings findings) {
        long position = watch.after();
        Set<Long> seen = new HashSet<>();
        for (Operation delivery : watch.deliveries()) {
            List<WatchRecord.Event> events = WatchRecord.events(delivery);
            long next = Math.max(position, WatchRecord.through(delivery));
            List<WatchRecord.Event> expected = known.subMap(position, false, next, true).values().stream()
                    .flatMap(Set::stream)
                    .filter(watch::selects)
                    .toList();
            findings.require(
                    events.equals(expected),
                    "The events from revision " + position + " to " + next + " are " + expected + ".",
                    delivery);
            for (WatchRecord.Event event : events) {
                boolean isWritten = written.contains(event.element() / 2);
                findings.require(
                        seen.add(event.element()) && isWritten, "An event occurs more often than its write.", delivery);
            }
            position = next;
        }
    }
}
