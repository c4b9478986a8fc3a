// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import java.util.List;

/** Checks the guarantee W4. Reads do not use the history, so this rule also finds events that all watches lack. */
final class WatchStateChecker implements Checker {
    @Override
    public String description() {
        return "A read, plus the events of a watch after its revision, gives the state of each later read.";
    }

    @Override
    public void check(History history, Findings findings) {
        for (List<Operation> dict : WatchRecord.dicts(history)) {
            List<Operation> reads = Select.sorted(Select.ok(dict, "read"), read -> read.result(0));
            for (WatchRecord watch : WatchRecord.of(dict)) {
                List<WatchRecord.Event> events = watch.allEvents();
                Select.neighbours(
                        reads.stream()
                                .filter(read -> watch.after() <= read.result(0) && read.result(0) <= watch.position())
                                .toList(),
                        (earlier, later) -> {
                            long between = events.stream()
                                    .filter(event ->
                                            earlier.result(0) < event.revision() && event.revision() <= later.result(0))
                                    .count();
                            findings.require(
                                    between * 2 / watch.eventsPerWrite() == later.result(1) - earlier.result(1),
                                    "A watch has " + between + " events between two reads.",
                                    earlier,
                                    later,
                                    watch.last());
                        });
            }
        }
    }
}
