// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** Checks the joins of a queue whose consumers acknowledge their deliveries. */
final class QueueJoinChecker implements Checker {

    @Override
    public String description() {
        return "A join returns only after all earlier items were acknowledged.";
    }

    @Override
    public void check(History history, Findings findings) {
        for (List<Operation> queue : history.objects("queue")) {
            Map<Long, Operation> acks = Select.indexed(Select.possible(queue, "ack"), ack -> ack.argument(0));
            ToLongFunction<Operation> finished = put -> Optional.ofNullable(acks.get(put.argument(0)))
                    .map(Operation::start)
                    .orElse(Long.MAX_VALUE);
            HighWaterMark lastFinished = new HighWaterMark(Select.ok(queue, "put"), finished);
            for (Operation join : Select.ok(queue, "join")) {
                lastFinished
                        .before(join)
                        .ifPresent(put -> findings.require(
                                finished.applyAsLong(put) <= join.end(),
                                "A join returned while an item was unfinished.",
                                put,
                                join));
            }
        }
    }
}
