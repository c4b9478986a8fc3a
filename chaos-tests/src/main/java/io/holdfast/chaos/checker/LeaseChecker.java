// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import io.holdfast.chaos.history.RunKeys;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Checks the locks of a paused client. It keeps its connection, so only the TTL may end its session. */
final class LeaseChecker implements Checker {

    /** Remaining lease of a confirmed holder: the TTL of 10 s, minus the 2 s that its last keep-alive may be old. */
    private static final long LEAST_LEASE_NANOS = TimeUnit.SECONDS.toNanos(8);

    @Override
    public String description() {
        return "A paused client keeps its locks until its TTL ends.";
    }

    @Override
    public void check(History history, Findings findings) {
        for (Operation pause : Select.named(history.of(RunKeys.FAULT), "pause-client")) {
            for (List<Operation> lock : history.objects("lock", "rlock", "lock-table")) {
                List<Operation> during = lock.stream()
                        .filter(each -> each.end() >= pause.start() && each.start() <= pause.end())
                        .toList();
                Select.named(during, "held").forEach(held -> check(during, held, pause, findings));
            }
        }
    }

    private static void check(List<Operation> lock, Operation held, Operation pause, Findings findings) {
        // An HTTP caller, whose keep-alives may be lost, records its remaining lease.
        long lease = held.arguments().isEmpty() ? LEAST_LEASE_NANOS : held.argument(0);
        long heldUntil = Select.named(lock, "release").stream()
                .filter(release -> release.worker().equals(held.worker()) && release.start() >= held.start())
                .mapToLong(Operation::start)
                .reduce(Math.min(pause.end(), held.start() + lease), Math::min);
        findings.passed(1);
        // An acquire alone proves nothing: a client may return an expired grant when its pause ends.
        Select.named(lock, "held").stream()
                .filter(rival -> !rival.worker().equals(held.worker()))
                .filter(rival -> rival.start() > held.start() && rival.start() < heldUntil)
                .findFirst()
                .ifPresent(rival ->
                        findings.require(false, "A lock was granted before its holder's lease ended.", held, rival));
    }
}
