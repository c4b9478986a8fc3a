// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import java.util.List;

/** Checks the tokens and the tickets of the grants of a read/write lock. */
final class ReadWriteOrderChecker implements Checker {

    @Override
    public String description() {
        return "Tokens of a read/write lock grow, and neither readers nor writers overtake each other.";
    }

    @Override
    public void check(History history, Findings findings) {
        for (List<Operation> lock : history.objects("read-write-lock")) {
            List<Operation> grants = Select.ok(lock, "acquire");
            // One queue serves both modes, so even two readers get their tokens in the order of their tickets.
            Select.neighbours(
                    Select.sorted(grants, grant -> grant.result(0)),
                    (first, second) -> findings.require(
                            first.result(0) != second.result(0) && first.result(1) < second.result(1),
                            "A later request was served first, or with the same token.",
                            first,
                            second));
            HighWaterMark highest = new HighWaterMark(grants, grant -> grant.result(0));
            for (Operation grant : grants) {
                highest.before(grant)
                        .ifPresent(earlier -> findings.require(
                                grant.result(0) > earlier.result(0),
                                "A later grant has no greater token.",
                                earlier,
                                grant));
            }
        }
    }
}
