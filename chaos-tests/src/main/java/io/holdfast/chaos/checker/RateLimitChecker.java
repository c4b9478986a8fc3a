// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import java.util.List;

/**
 * Checks the permits of each key of a rate limiter. They become usable during their call, and log time is never faster
 * than real time. The arguments of a call are its permits, the permits for a second, and the burst.
 */
final class RateLimitChecker implements Checker {

    @Override
    public String description() {
        return "In any interval, a key of a rate limiter grants at most its burst and the permits of that time.";
    }

    @Override
    public void check(History history, Findings findings) {
        for (List<Operation> bucket : history.objects("rate-limiter")) {
            List<Operation> byEnd = Select.sorted(Select.ok(bucket, "acquire"), Operation::end);
            for (Operation first : byEnd) {
                long permits = 0;
                for (Operation last : byEnd) {
                    if (last.start() >= first.start()) {
                        permits += last.argument(0);
                        findings.require(
                                (permits - last.argument(2)) * 1_000_000_000L
                                        <= last.argument(1) * (last.end() - first.start()),
                                "More permits were granted between these calls than the rate allows.",
                                first,
                                last);
                    }
                }
            }
        }
    }
}
