// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import java.util.List;

/** Checks events against a sequential model. */
final class EventChecker implements Checker {

    @Override
    public String description() {
        return "An event is linearizable, and a wait returns a state that the event had during it.";
    }

    @Override
    public void check(History history, Findings findings) {
        for (List<Operation> event : history.objects("event")) {
            LinearizationSearch.check(
                    Select.possible(event, "set", "clear", "read", "await"), EventChecker::apply, findings);
        }
    }

    private static long apply(long isSet, Operation operation) {
        return switch (operation.name()) {
            case "set" -> 1;
            case "clear" -> 0;

            default -> LinearizationSearch.expect(operation, isSet, isSet);
        };
    }
}
