// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Checks the holds with a lease, which is the argument of an acquire or an extension, in milliseconds. */
final class LeaseEndChecker implements Checker {

    @Override
    public String description() {
        return "A client reports a hold with a lease as held only within that lease, and before the next grant.";
    }

    @Override
    public void check(History history, Findings findings) {
        for (List<Operation> lock : history.objects("leased-lock")) {
            Ownership.requireAtMost(1, lock, grant -> 1, findings);
            Map<String, Operation> leases = new HashMap<>();
            for (Operation call : lock) {
                Operation lease = leases.get(call.worker());
                if (call.isOk() && call.is("acquire", "extend")) {
                    leases.put(call.worker(), call);
                } else if (call.is("held") && lease != null) {
                    findings.require(
                            call.start() < lease.end() + TimeUnit.MILLISECONDS.toNanos(lease.argument(0)),
                            "A lock was reported as held after its lease.",
                            lease,
                            call);
                }
            }
        }
    }
}
