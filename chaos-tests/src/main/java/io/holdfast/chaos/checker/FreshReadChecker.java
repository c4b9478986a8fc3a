// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import java.util.List;

/** Checks the reads of a counter, including those that a deposed leader answers. */
final class FreshReadChecker implements Checker {

    @Override
    public String description() {
        return "A read reflects every increment that was acknowledged or read before it began.";
    }

    @Override
    public void check(History history, Findings findings) {
        for (List<Operation> counter : history.objects("counter", "pinned-read")) {
            HighWaterMark highest = new HighWaterMark(Select.ok(counter, "add", "read"), seen -> seen.result(0));
            for (Operation read : Select.ok(counter, "read")) {
                highest.before(read)
                        .ifPresent(earlier -> findings.require(
                                read.result(0) >= earlier.result(0), "A read is stale.", earlier, read));
            }
        }
    }
}
