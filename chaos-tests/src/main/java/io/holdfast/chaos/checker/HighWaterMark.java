// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.Operation;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/** Finds the operation with the highest number among those that ended before an instant, in logarithmic time. */
final class HighWaterMark {

    private final NavigableMap<Long, Operation> byEnd = new TreeMap<>();

    HighWaterMark(List<Operation> operations, ToLongFunction<Operation> number) {
        long highest = Long.MIN_VALUE;
        for (Operation operation : Select.sorted(operations, Operation::end)) {
            if (number.applyAsLong(operation) > highest) {
                highest = number.applyAsLong(operation);
                byEnd.put(operation.end(), operation);
            }
        }
    }

    /** Returns the highest of the operations that ended before this one began. */
    Optional<Operation> before(Operation later) {
        return before(later.start());
    }

    /** Returns the highest of the operations that ended before an instant. */
    Optional<Operation> before(long nanos) {
        return Optional.ofNullable(byEnd.lowerEntry(nanos)).map(Map.Entry::getValue);
    }
}
