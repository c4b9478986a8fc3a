// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks the inspections that workers make after an acquire has timed out or was interrupted. */
final class FailedTryChecker implements Checker {

    @Override
    public String description() {
        return "After a failed acquire, the session neither holds nor waits for the lock or the permits.";
    }

    @Override
    public void check(History history, Findings findings) {
        for (List<Operation> object : history.objects("lock", "rlock", "lock-table", "semaphore")) {
            Map<String, Operation> previous = new HashMap<>();
            for (Operation operation : Select.named(object, "acquire", "claims")) {
                Operation attempt = previous.put(operation.worker(), operation);
                if (operation.is("claims") && operation.isOk() && attempt != null && attempt.isFailed()) {
                    findings.require(
                            operation.result(0) == 0,
                            "The session holds or waits although its acquire failed.",
                            attempt,
                            operation);
                }
            }
        }
    }
}
