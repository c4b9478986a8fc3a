// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import java.util.List;

/** Checks the intervals in which clients hold permits. */
final class PermitLimitChecker implements Checker {

    @Override
    public String description() {
        return "Clients never hold more permits than the semaphore has.";
    }

    @Override
    public void check(History history, Findings findings) {
        for (List<Operation> semaphore : history.objects("semaphore")) {
            // The arguments of an acquire are its permits and those of the semaphore.
            Select.named(semaphore, "acquire").stream()
                    .findFirst()
                    .ifPresent(first -> Ownership.requireAtMost(
                            first.argument(1), semaphore, grant -> grant.argument(0), findings));
        }
    }
}
