// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import java.util.List;

/** Checks the register behind a lock, which each holder reads and then writes with the next number. */
final class FencingChecker implements Checker {

    @Override
    public String description() {
        return "Guarded writes lose no update, and a write with a released token is refused.";
    }

    @Override
    public void check(History history, Findings findings) {
        for (List<Operation> lock : history.objects("read-write-lock", "lock", "rlock", "lock-table", "election")) {
            Select.neighbours(
                    Select.sorted(Select.ok(lock, "write"), write -> write.argument(0)),
                    (first, second) -> findings.require(
                            second.argument(1) > first.argument(1), "A guarded update was lost.", first, second));
            for (Operation late : Select.named(lock, "late-write")) {
                findings.require(!late.isOk(), "A write with a released token took effect.", late);
            }
        }
    }
}
