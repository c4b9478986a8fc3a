// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import java.util.List;

/** Checks that a writer excludes all other owners. The argument of an acquire is 1 for a writer and 0 for a reader. */
final class ReadWriteExclusionChecker implements Checker {

    /** Weight of a writer, which is more than all readers of a run together. A reader weighs 1. */
    private static final long WRITER = 1_000_000;

    @Override
    public String description() {
        return "A writer holds a read/write lock alone, and nothing is written while a reader's token is current.";
    }

    @Override
    public void check(History history, Findings findings) {
        for (List<Operation> lock : history.objects("read-write-lock")) {
            Ownership.requireAtMost(WRITER, lock, grant -> grant.argument(0) == 1 ? WRITER : 1, findings);
            for (Operation read : Select.ok(lock, "unchanged")) {
                findings.require(read.result(0) == 1, "The register changed while a reader held the lock.", read);
            }
        }
    }
}
