// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import java.util.List;

/**
 * Checks the guarantee W5. A note {@code too-old} is the answer to a watch that starts before its feed: 1 for the
 * error, and 0 if the watch has advanced. The rule {@code liveness} detects a watch that stops without an error.
 */
final class WatchEndChecker implements Checker {
    @Override
    public String description() {
        return "A watch whose events the cluster lacks ends with an error.";
    }

    @Override
    public void check(History history, Findings findings) {
        for (List<Operation> dict : WatchRecord.dicts(history)) {
            for (Operation answer : Select.named(dict, "too-old")) {
                findings.require(answer.argument(0) == 1, "A watch has passed a gap in the history.", answer);
            }
        }
    }
}
