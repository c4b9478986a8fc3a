// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks the calls of the listener of each candidacy. */
final class TermCallbacksChecker implements Checker {

    @Override
    public String description() {
        return "onElected and onLost alternate, each term has a new token, and no term outlives its candidacy.";
    }

    @Override
    public void check(History history, Findings findings) {
        for (List<Operation> election : history.objects("election")) {
            Map<Long, Operation> lastCalls = new HashMap<>();
            for (Operation call : Select.named(election, "on-elected", "on-lost", "closed")) {
                Operation last = lastCalls.put(call.argument(0), call);
                if (last == null) {
                    findings.require(!call.is("on-lost"), "A term was lost before it began.", call);
                } else {
                    findings.require(follows(call, last), "A listener was called out of order.", last, call);
                }
            }
        }
    }

    private static boolean follows(Operation call, Operation last) {
        return switch (call.name()) {
            case "on-elected" -> last.is("on-lost") && call.argument(1) > last.argument(1);
            case "on-lost" -> last.is("on-elected") && call.argument(1) == last.argument(1);
            default -> last.is("on-lost");
        };
    }
}
