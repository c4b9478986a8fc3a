// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Checks the guarantee C3. A {@code sync} returns the numbers of the writes that the cache has afterwards. */
final class CacheSyncChecker implements Checker {
    @Override
    public String description() {
        return "After a sync, a cached dict contains all writes that were complete before it.";
    }

    @Override
    public void check(History history, Findings findings) {
        for (List<Operation> dict : history.objects("cache")) {
            List<Operation> writes = Select.ok(dict, "write");
            for (Operation sync : Select.ok(dict, "sync")) {
                Set<Long> cached = new HashSet<>(sync.result());
                writes.stream()
                        .filter(write -> write.precedes(sync))
                        .forEach(write -> findings.require(
                                cached.contains(write.argument(0)),
                                "A cache lacks a write after a sync.",
                                write,
                                sync));
            }
        }
    }
}
