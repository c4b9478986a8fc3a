// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Checks the stale reads of a counter. Each is a note at the start of the call, with the value and its age in
 * milliseconds, rounded up.
 */
final class StaleAgeChecker implements Checker {
    @Override
    public String description() {
        return "A stale read reflects every increment that was acknowledged longer ago than its age.";
    }

    @Override
    public void check(History history, Findings findings) {
        for (List<Operation> counter : history.objects("stale-read")) {
            HighWaterMark highest = new HighWaterMark(Select.ok(counter, "add"), add -> add.result(0));
            for (Operation read : Select.named(counter, "stale")) {
                long freshAt = read.start() - TimeUnit.MILLISECONDS.toNanos(read.argument(1));
                highest.before(freshAt)
                        .ifPresent(add -> findings.require(
                                read.argument(0) >= add.result(0), "A stale value is older than its age.", add, read));
            }
        }
    }
}
