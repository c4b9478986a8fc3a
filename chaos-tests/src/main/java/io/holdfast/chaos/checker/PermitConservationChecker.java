// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import java.util.List;

/** Checks inspections of a semaphore, which count its available and its held permits at one instant. */
final class PermitConservationChecker implements Checker {

    @Override
    public String description() {
        return "Available and held permits add up to the total, also after sessions have ended.";
    }

    @Override
    public void check(History history, Findings findings) {
        for (List<Operation> semaphore : history.objects("semaphore")) {
            for (Operation count : Select.ok(semaphore, "count")) {
                findings.require(
                        count.result(0) + count.result(1) == count.argument(0), "Permits were lost or created.", count);
            }
        }
    }
}
