// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import java.util.List;

/** Checks the sizes that workers read. The argument of such a read is the bound of the queue. */
final class QueueBoundChecker implements Checker {

    @Override
    public String description() {
        return "A queue exceeds its bound only by returned items.";
    }

    @Override
    public void check(History history, Findings findings) {
        for (List<Operation> queue : history.objects("queue")) {
            // Each consumer has at most one item that may return, and one more for each call with an unknown outcome.
            List<Operation> gets = Select.possible(queue, "take", "receive");
            long returnable = gets.stream().map(Operation::session).distinct().count()
                    + gets.stream().filter(Operation::isUnknown).count();
            for (Operation size : Select.ok(queue, "size")) {
                findings.require(
                        size.result(0) <= size.argument(0) + returnable,
                        "The queue has more items than its bound allows.",
                        size);
            }
        }
    }
}
