// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import io.holdfast.chaos.history.RunKeys;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Compares the loss of each session with the last call that the cluster acknowledged in it. */
final class SessionChecker implements Checker {
    /** Beginnings of the names of the exceptions for a lost grant, in Java and Python. */
    private static final List<String> LOSSES = List.of("LeaseLost", "LockLost", "DeliveryLost", "StaleToken");

    @Override
    public String description() {
        return "A session keeps its grants until its TTL ends, or its grace period without a connection. "
                + "A harmless fault costs no session.";
    }

    @Override
    public void check(History history, Findings findings) {
        Map<Long, Operation> lastCalls = new HashMap<>();
        history.calls().stream()
                .filter(call -> call.isOk() && call.session() != 0)
                .forEach(call -> lastCalls.put(call.session(), call));
        findings.passed(lastCalls.size());
        for (Operation loss : history.of(RunKeys.SESSION)) {
            Optional.ofNullable(lastCalls.get(loss.argument(0)))
                    .ifPresent(last -> checkLoss(history, last, loss, findings));
            for (Operation fault : history.of(RunKeys.HARMLESS)) {
                findings.require(
                        loss.start() < fault.start() || loss.start() > fault.end(),
                        "A session ended during a fault that must cost none.",
                        fault,
                        loss);
            }
        }
        checkGrants(history, lastCalls, findings);
    }

    private static void checkLoss(History history, Operation last, Operation loss, Findings findings) {
        boolean wasDisconnected = history.of(RunKeys.FAULT).stream()
                .anyMatch(
                        fault -> fault.argument(0) == 1 && fault.start() < loss.start() && fault.end() > last.start());
        // A client may close a silent connection itself, and then reports that it is suspended.
        boolean wasSuspended = loss.detail().equals("SUSPENDED");
        // Keep-alives renew the TTL, and the last one may be older than the last call.
        long leastMillis = wasDisconnected || wasSuspended ? loss.argument(2) : loss.argument(1) - loss.argument(2);
        findings.require(
                loss.start() - last.start() >= TimeUnit.MILLISECONDS.toNanos(leastMillis),
                "A session ended less than " + leastMillis + " ms after a call in it.",
                last,
                loss);
    }

    /** Checks that the session of each lost grant had ended: it has no call that began a second later. */
    private static void checkGrants(History history, Map<Long, Operation> lastCalls, Findings findings) {
        Map<String, Operation> grants = new HashMap<>();
        for (Operation call : history.calls()) {
            Operation grant = grants.get(call.worker());
            if (call.isOk() && call.is("acquire", "receive")) {
                grants.put(call.worker(), call);
            } else if (grant != null
                    && !call.is("late-write")
                    && !grant.workload().equals("leased-lock") // its grants end with their own leases
                    && LOSSES.stream().anyMatch(call.detail()::contains)) {
                Operation last = lastCalls.getOrDefault(grant.session(), grant);
                findings.require(
                        last.start() - call.end() < TimeUnit.SECONDS.toNanos(1),
                        "A session lost a grant, and continued.",
                        grant,
                        call,
                        last);
            }
        }
    }
}
