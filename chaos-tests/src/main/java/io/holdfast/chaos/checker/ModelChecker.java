// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import java.util.List;

/** Checks predicted results. The argument of a call is a hash of the prediction, and its result one of the outcome. */
final class ModelChecker implements Checker {

    @Override
    public String description() {
        return "An object that one session uses behaves like its model, with each operation and option.";
    }

    @Override
    public void check(History history, Findings findings) {
        for (List<Operation> calls : history.objects("model")) {
            for (Operation call : Select.ok(calls, "expect")) {
                findings.require(call.result().equals(call.arguments()), "A result differs from the model.", call);
            }
        }
    }
}
