// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import io.holdfast.chaos.history.RunKeys;
import java.util.List;
import java.util.stream.Collectors;

/** Compares the hashes that the run requests from all nodes after each fault. */
final class ReplicaChecker implements Checker {

    @Override
    public String description() {
        return "All nodes have the same state at the same log index.";
    }

    @Override
    public void check(History history, Findings findings) {
        for (List<Operation> hashes : history.of(RunKeys.HASH).stream()
                .collect(Collectors.groupingBy(hash -> hash.argument(0)))
                .values()) {
            findings.require(
                    hashes.stream().map(Operation::detail).distinct().count() == 1,
                    "The states of the nodes differ.",
                    hashes);
        }
    }
}
