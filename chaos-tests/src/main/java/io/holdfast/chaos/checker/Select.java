// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.Operation;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** Selects operations by their names and outcomes, in their order. */
final class Select {

    private Select() {}

    /** Returns the operations and notes with these names. */
    static List<Operation> named(List<Operation> operations, String... names) {
        return operations.stream().filter(each -> each.is(names)).toList();
    }

    /** Returns the operations with these names that certainly took effect. */
    static List<Operation> ok(List<Operation> operations, String... names) {
        return operations.stream().filter(each -> each.isOk() && each.is(names)).toList();
    }

    /** Returns the operations with these names that took effect or may have. */
    static List<Operation> possible(List<Operation> operations, String... names) {
        return operations.stream()
                .filter(each -> !each.isFailed() && each.is(names))
                .toList();
    }

    /** Returns the operations in the order of a number. */
    static List<Operation> sorted(List<Operation> operations, ToLongFunction<Operation> number) {
        return operations.stream().sorted(Comparator.comparingLong(number)).toList();
    }

    /** Returns the first operation for each value of a number. */
    static Map<Long, Operation> indexed(List<Operation> operations, ToLongFunction<Operation> number) {
        return operations.stream()
                .collect(Collectors.toMap(number::applyAsLong, each -> each, (first, later) -> first));
    }

    /** Passes each operation with its successor to the action. */
    static void neighbours(List<Operation> operations, BiConsumer<Operation, Operation> action) {
        for (int i = 1; i < operations.size(); i++) {
            action.accept(operations.get(i - 1), operations.get(i));
        }
    }
}
