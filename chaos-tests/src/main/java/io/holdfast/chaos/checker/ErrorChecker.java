// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import io.holdfast.chaos.history.RunKeys;
import java.util.List;

/** Reports the errors that clients and the run have recorded. */
final class ErrorChecker implements Checker {

    @Override
    public String description() {
        return "Calls throw only documented exceptions, and a node stops only if its disk or its data is faulty.";
    }

    @Override
    public void check(History history, Findings findings) {
        findings.passed(history.calls().size());
        history.of(RunKeys.ERROR)
                .forEach(error -> findings.require(false, "A client or a node failed unexpectedly.", error));
        List<Operation> lowDisks = Select.named(history.of(RunKeys.FAULT), "low-disk");
        for (Operation call : history.calls()) {
            if (call.isFailed() && call.detail().contains("ResourceExhausted")) {
                findings.require(
                        lowDisks.stream().anyMatch(fault -> fault.start() <= call.end() && call.start() <= fault.end()),
                        "A call was refused for a low disk, although no fault had filled one.",
                        call);
            }
        }
    }
}
