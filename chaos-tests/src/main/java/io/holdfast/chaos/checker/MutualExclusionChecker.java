// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import java.util.List;

/** Checks the intervals in which clients hold a lock. */
final class MutualExclusionChecker implements Checker {

    @Override
    public String description() {
        return "At most one client holds a lock at any time, and its owner reenters with the same token.";
    }

    @Override
    public void check(History history, Findings findings) {
        for (List<Operation> lock : history.objects("lock", "rlock", "lock-table", "idle-lock")) {
            Ownership.requireAtMost(1, lock, grant -> 1, findings);
            for (Operation again : Select.ok(lock, "reenter")) {
                boolean isSameSession = again.session() != 0 && again.session() == again.argument(1);
                findings.require(
                        !isSameSession || again.result(0) == again.argument(0),
                        "The owner could not reenter with its token.",
                        again);
            }
        }
    }
}
