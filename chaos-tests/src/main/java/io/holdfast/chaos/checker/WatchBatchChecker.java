// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import java.util.List;
import java.util.stream.Collectors;

/** Checks the guarantee W3. */
final class WatchBatchChecker implements Checker {
    @Override
    public String description() {
        return "One delivery of a watch has all its events of a command or transaction.";
    }

    @Override
    public void check(History history, Findings findings) {
        for (List<Operation> dict : WatchRecord.dicts(history)) {
            for (WatchRecord watch : WatchRecord.of(dict)) {
                for (Operation delivery : watch.deliveries()) {
                    WatchRecord.events(delivery).stream()
                            .collect(Collectors.groupingBy(event -> event.element() / 2, Collectors.counting()))
                            .forEach((write, count) -> findings.require(
                                    count >= watch.eventsPerWrite(),
                                    "A delivery has only a part of the write " + write + ".",
                                    delivery));
                }
            }
        }
    }
}
