// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import static io.holdfast.chaos.checker.LinearizationSearch.expect;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import java.util.List;

/** Checks latches against a sequential model. */
final class LatchChecker implements Checker {

    @Override
    public String description() {
        return "A latch is linearizable, and a wait returns a state that the latch had during it.";
    }

    @Override
    public void check(History history, Findings findings) {
        for (List<Operation> latch : history.objects("latch")) {
            LinearizationSearch.check(
                    Select.possible(latch, "count-down", "set", "read", "await"), LatchChecker::apply, findings);
        }
    }

    private static long apply(long count, Operation operation) {
        return switch (operation.name()) {
            case "count-down" -> Math.max(0, count - 1);
            case "set" -> count == 0 ? expect(operation, 1, operation.argument(0)) : expect(operation, 0, count);
            case "await" -> expect(operation, count == 0 ? 1 : 0, count);
            default -> expect(operation, count, count);
        };
    }
}
