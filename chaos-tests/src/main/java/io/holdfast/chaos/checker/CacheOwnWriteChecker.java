// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import java.util.List;

/** Checks the guarantee C2. A note {@code own} follows a write, and has 1 if the cache of the writer contains it. */
final class CacheOwnWriteChecker implements Checker {
    @Override
    public String description() {
        return "A cached dict contains each write that its own client has completed.";
    }

    @Override
    public void check(History history, Findings findings) {
        for (List<Operation> dict : history.objects("cache")) {
            for (Operation own : Select.named(dict, "own")) {
                findings.require(own.argument(0) == 1, "A cache lacks a write of its client.", own);
            }
        }
    }
}
