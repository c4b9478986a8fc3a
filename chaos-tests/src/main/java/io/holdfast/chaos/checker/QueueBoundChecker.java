// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import io.holdfast.chaos.history.RunKeys;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Checks the sizes that workers read. The argument of such a read is the bound of the queue. */
final class QueueBoundChecker implements Checker {

    /** Duration above which the client itself may have ended a wait, and then returns an item that arrives later. */
    private static final long LATE_FAILURE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    @Override
    public String description() {
        return "A queue exceeds its bound only by returned items.";
    }

    @Override
    public void check(History history, Findings findings) {
        for (List<Operation> queue : history.objects("queue")) {
            List<Operation> gets = Select.named(queue, "take", "receive");
            long calmUntil = Stream.concat(
                            history.of(RunKeys.FAULT).stream(), gets.stream().filter(QueueBoundChecker::isDoubtful))
                    .mapToLong(Operation::start)
                    .reduce(Long.MAX_VALUE, Math::min);
            // Each consumer has at most one item that may return, and one more for each call with an unknown outcome.
            List<Operation> served = Select.possible(queue, "take", "receive");
            long returnable = served.stream().map(Operation::session).distinct().count()
                    + served.stream().filter(Operation::isUnknown).count();
            for (Operation size : Select.ok(queue, "size")) {
                long excess = size.result(0) - size.argument(0);
                findings.require(
                        excess <= 0 || excess <= (size.end() < calmUntil ? recentNacks(queue, size) : returnable),
                        "The queue has more items than its bound allows.",
                        size);
            }
        }
    }

    /** Returns whether an item of this call may return without a nack. */
    private static boolean isDoubtful(Operation get) {
        return get.isUnknown() || (get.isFailed() && get.end() - get.start() > LATE_FAILURE_NANOS);
    }

    /** Counts the nacks that may have taken effect after the last put, which left the queue within its bound. */
    private static long recentNacks(List<Operation> queue, Operation size) {
        long lastPut = Select.ok(queue, "put").stream()
                .filter(put -> put.precedes(size))
                .mapToLong(Operation::start)
                .reduce(0, Math::max);
        return Select.possible(queue, "nack").stream()
                .filter(nack -> nack.start() <= size.end() && (nack.isUnknown() || nack.end() >= lastPut))
                .count();
    }
}
