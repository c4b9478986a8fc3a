// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import static io.holdfast.chaos.checker.LinearizationSearch.expect;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import java.util.List;

/** Checks registers against a sequential model. */
final class RegisterChecker implements Checker {

    @Override
    public String description() {
        return "Values, dict entries, attributes and array cells are linearizable.";
    }

    @Override
    public void check(History history, Findings findings) {
        for (List<Operation> register : history.objects("value", "dict", "namespace", "array", "bulk")) {
            LinearizationSearch.check(
                    Select.possible(register, "read", "write", "cas", "add"), RegisterChecker::apply, findings);
        }
    }

    static long apply(long value, Operation operation) {
        return switch (operation.name()) {
            case "write" -> operation.argument(0);
            case "add" -> expect(operation, value + 1, value + 1);
            case "cas" ->
                value == operation.argument(0)
                        ? expect(operation, 1, operation.argument(1))
                        : expect(operation, 0, value);
            default -> expect(operation, value, value);
        };
    }
}
