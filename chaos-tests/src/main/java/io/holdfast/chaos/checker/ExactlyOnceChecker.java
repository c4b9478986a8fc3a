// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import java.util.List;

/** Checks a counter that all workers increment during the whole run. */
final class ExactlyOnceChecker implements Checker {

    @Override
    public String description() {
        return "An acknowledged increment takes effect exactly once, and an unknown one at most once.";
    }

    @Override
    public void check(History history, Findings findings) {
        for (List<Operation> counter : history.objects("counter")) {
            List<Operation> adds = Select.ok(counter, "add");
            Select.neighbours(
                    Select.sorted(adds, add -> add.result(0)),
                    (first, second) -> findings.require(
                            first.result(0) != second.result(0),
                            "Two increments have the same result.",
                            first,
                            second));
            HighWaterMark highest = new HighWaterMark(adds, add -> add.result(0));
            for (Operation add : adds) {
                highest.before(add)
                        .ifPresent(earlier -> findings.require(
                                add.result(0) > earlier.result(0),
                                "An acknowledged increment was lost.",
                                earlier,
                                add));
            }
            List<Operation> invoked = Select.possible(counter, "add");
            for (Operation seen : Select.ok(counter, "add", "read")) {
                long count = seen.result(0);
                boolean isExplained = count <= 0
                        || (count <= invoked.size()
                                && invoked.get((int) count - 1).start() <= seen.end());
                findings.require(isExplained, "The counter exceeds the number of increments that were invoked.", seen);
            }
        }
    }
}
