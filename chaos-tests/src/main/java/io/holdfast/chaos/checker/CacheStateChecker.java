// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Checks the guarantee C1 for dicts that grow by two entries with each write. A note {@code copy} has the revision and
 * the size of a cache, and its id. A {@code read} returns the revision and the size of the dict.
 */
final class CacheStateChecker implements Checker {
    @Override
    public String description() {
        return "A cached dict has the state that the dict had at its revision, which never decreases.";
    }

    @Override
    public void check(History history, Findings findings) {
        for (List<Operation> dict : history.objects("cache")) {
            List<Operation> copies = Select.named(dict, "copy");
            Map<Long, Operation> lastOfCache = new HashMap<>();
            for (Operation copy : copies) {
                findings.require(value(copy, 1) % 2 == 0, "A cache has a part of a write.", copy);
                Operation earlier = lastOfCache.put(copy.argument(2), copy);
                if (earlier != null) {
                    findings.require(
                            value(earlier, 0) <= value(copy, 0),
                            "A cache has returned to an older state.",
                            earlier,
                            copy);
                }
            }
            List<Operation> states = Stream.concat(copies.stream(), Select.ok(dict, "read").stream())
                    .toList();
            Select.neighbours(
                    Select.sorted(states, state -> value(state, 0)),
                    (earlier, later) -> findings.require(
                            value(earlier, 0) == value(later, 0)
                                    ? value(earlier, 1) == value(later, 1)
                                    : value(earlier, 1) <= value(later, 1),
                            "Two states of a growing dict contradict their revisions.",
                            earlier,
                            later));
        }
    }

    private static long value(Operation state, int index) {
        return state.is("read") ? state.result(index) : state.argument(index);
    }
}
