// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import java.util.List;
import java.util.Map;

/** Checks the tokens of the campaigns that have won. */
final class ElectionOrderChecker implements Checker {

    @Override
    public String description() {
        return "Each term has a greater token, and candidates win in the order of their campaigns.";
    }

    @Override
    public void check(History history, Findings findings) {
        for (List<Operation> election : history.objects("election")) {
            Map<Long, Operation> queued = Select.indexed(Select.named(election, "queued"), note -> note.argument(0));
            // The earliest instant at which a campaign with the current or a greater token was in the cluster.
            long arrived = Long.MAX_VALUE;
            Operation first = null;
            long greater = Long.MAX_VALUE;
            for (Operation won : Select.sorted(Select.ok(election, "campaign"), each -> -each.result(0))) {
                if (first != null) {
                    findings.require(won.result(0) != greater, "Two terms have the same token.", won);
                    findings.require(won.start() <= arrived, "A later campaign has a smaller token.", first, won);
                }
                long own = Math.min(
                        won.end(), queued.getOrDefault(won.argument(0), won).end());
                if (own < arrived) {
                    arrived = own;
                    first = won;
                }
                greater = won.result(0);
            }
        }
    }
}
