// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Interval in which a client may rely on a lock or on permits: from the end of its acquire until the last instant at
 * which the client library confirmed the ownership.
 */
record Ownership(Operation grant, Operation confirmation) {

    /** Checks that the intervals of one object never overlap with more than this number of permits. */
    static void requireAtMost(
            long limit, List<Operation> object, ToLongFunction<Operation> permits, Findings findings) {
        List<Ownership> current = new ArrayList<>();
        for (Ownership next : all(object)) {
            current.removeIf(earlier -> earlier.confirmation.start() < next.grant.end());
            current.add(next);
            findings.require(
                    current.stream().map(Ownership::grant).mapToLong(permits).sum() <= limit,
                    "Clients hold more than the limit of " + limit + " at the same time.",
                    current.stream()
                            .flatMap(each -> Stream.of(each.grant, each.confirmation))
                            .toList());
        }
    }

    private static List<Ownership> all(List<Operation> object) {
        Map<String, Operation> lastGrants = new HashMap<>();
        Map<Operation, Ownership> intervals = new HashMap<>();
        for (Operation operation : object) {
            Operation grant = lastGrants.get(operation.worker());
            if (operation.isOk() && operation.is("acquire")) {
                lastGrants.put(operation.worker(), operation);
            } else if (operation.is("held") && grant != null) {
                intervals.put(grant, new Ownership(grant, operation));
            }
        }
        return intervals.values().stream()
                .sorted(Comparator.comparingLong(each -> each.grant.end()))
                .toList();
    }
}
