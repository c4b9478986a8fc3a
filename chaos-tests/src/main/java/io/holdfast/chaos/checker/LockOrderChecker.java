// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import java.util.List;

/** Checks the tokens and the tickets of the grants of a lock. */
final class LockOrderChecker implements Checker {

    @Override
    public String description() {
        return "Tokens grow with every grant, and a lock serves requests in the order of their arrival.";
    }

    @Override
    public void check(History history, Findings findings) {
        for (List<Operation> lock : history.objects("lock", "rlock", "lock-table")) {
            List<Operation> grants = Select.ok(lock, "acquire");
            Select.neighbours(Select.sorted(grants, grant -> grant.result(0)), (first, second) -> {
                findings.require(first.result(0) != second.result(0), "Two grants have the same token.", first, second);
                findings.require(
                        first.result(1) < second.result(1), "A later request was served first.", first, second);
            });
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
