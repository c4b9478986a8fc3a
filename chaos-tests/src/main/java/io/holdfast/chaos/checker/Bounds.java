// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import io.holdfast.chaos.history.RunKeys;
import java.util.List;

/** Rule of the scenario {@code heap}, which reports the excesses that its samples and its clients have found. */
public final class Bounds implements Checker {

    @Override
    public String description() {
        return "Under every operation, the leader applies entries all the time, heaps and limits stay bounded, and no "
                + "bystander loses its session or waits for a second.";
    }

    @Override
    public void check(History history, Findings findings) {
        List<Operation> excesses = history.of(RunKeys.BOUND);
        findings.require(excesses.isEmpty(), "The run did not keep its bounds.", excesses);
    }
}
