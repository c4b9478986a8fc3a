// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import java.util.List;

/** Checks the instants at which {@code isLeader} was true. */
final class OneLeaderChecker implements Checker {

    @Override
    public String description() {
        return "No client calls itself the leader after the leader of a later term has done so.";
    }

    @Override
    public void check(History history, Findings findings) {
        for (List<Operation> election : history.objects("election")) {
            HighWaterMark latest = new HighWaterMark(Select.named(election, "has-led"), note -> note.argument(0));
            for (Operation claim : Select.named(election, "leads")) {
                latest.before(claim)
                        .ifPresent(earlier -> findings.require(
                                claim.argument(0) >= earlier.argument(0),
                                "Two clients lead at the same time.",
                                earlier,
                                claim));
            }
        }
    }
}
