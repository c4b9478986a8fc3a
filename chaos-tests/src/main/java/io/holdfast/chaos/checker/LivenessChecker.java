// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import io.holdfast.chaos.history.RunKeys;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Checks that nothing hangs. Workloads wait without a timeout only where the wait must end. */
public final class LivenessChecker implements Checker {

    /** Maximum time of a call without a fault. A call may have to wait until the session of a killed client expires. */
    public static final Duration BOUND = Duration.ofSeconds(25);

    @Override
    public String description() {
        return "A healthy majority serves, each call ends within " + BOUND.toSeconds()
                + " s without a fault, and nodes recover.";
    }

    @Override
    public void check(History history, Findings findings) {
        history.of(RunKeys.STALL).forEach(stall -> findings.require(false, "The cluster made no progress.", stall));
        Predicate<Operation> hangs = hangs(history);
        for (Operation call : history.calls()) {
            findings.require(!hangs.test(call), "A call hangs while the cluster is healthy.", call);
        }
    }

    /** Returns the test of whether a call has exceeded the bound without a fault, and without a note of an advance. */
    static Predicate<Operation> hangs(History history) {
        return call -> call.end() - call.start() > BOUND.toNanos()
                && longestCalm(call, excuses(call, history)) > BOUND.toNanos();
    }

    private static List<Operation> excuses(Operation call, History history) {
        return Select.sorted(
                Stream.of(
                                history.of(RunKeys.FAULT),
                                history.of(RunKeys.RECOVERY),
                                Select.named(history.of(call.key()), "advances"))
                        .flatMap(List::stream)
                        .toList(),
                Operation::start);
    }

    private static long longestCalm(Operation call, List<Operation> excuses) {
        long longest = 0;
        long since = call.start();
        for (Operation excuse : excuses) {
            longest = Math.max(longest, Math.min(excuse.start(), call.end()) - since);
            since = Math.max(since, excuse.end());
        }
        return Math.max(longest, call.end() - since);
    }
}
