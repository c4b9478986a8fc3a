// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import java.util.List;

/** Checks the guarantee W2. */
final class WatchProgressChecker implements Checker {
    @Override
    public String description() {
        return "The position of a watch never decreases, and is never below its start.";
    }

    @Override
    public void check(History history, Findings findings) {
        for (List<Operation> dict : WatchRecord.dicts(history)) {
            for (WatchRecord watch : WatchRecord.of(dict)) {
                Operation first = watch.deliveries().get(0);
                findings.require(WatchRecord.through(first) >= watch.after(), "A watch is before its start.", first);
                Select.neighbours(
                        watch.deliveries(),
                        (earlier, later) -> findings.require(
                                WatchRecord.through(earlier) <= WatchRecord.through(later),
                                "The position of a watch has decreased.",
                                earlier,
                                later));
            }
        }
    }
}
