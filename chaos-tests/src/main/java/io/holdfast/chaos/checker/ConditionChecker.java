// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import io.holdfast.chaos.history.RecordType;
import io.holdfast.chaos.history.RunKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Checks the waits and signals of a condition. The tokens of its lock order them: a wait has the arguments (token,
 * timeout in ms) and the result (signalled, new token); a signal has (token, count) and (woken).
 */
final class ConditionChecker implements Checker {

    @Override
    public String description() {
        return "A signal wakes the oldest waiters. A wait ends only by a signal or its timeout, with the lock.";
    }

    @Override
    public void check(History history, Findings findings) {
        for (List<Operation> condition : history.objects("condition")) {
            List<Operation> waits = Select.possible(condition, "wait");
            List<Operation> signals = Select.sorted(Select.possible(condition, "signal"), signal -> signal.argument(0));
            Select.ok(waits, "wait").forEach(wait -> checkWait(wait, waits, findings));
            Select.ok(signals, "signal").forEach(signal -> checkSignal(signal, waits, findings));
            List<Operation> unexplained = withoutSignal(waits, signals);
            findings.require(
                    unexplained.size() <= inherited(history, condition),
                    "A wait ended without a signal.",
                    unexplained.stream().limit(5).toList());
            for (Operation holder : Select.ok(condition, "holder")) {
                boolean isSameSession = holder.session() != 0 && holder.session() == holder.argument(1);
                findings.require(
                        !isSameSession || holder.result(0) == holder.argument(0),
                        "A wait ended without the lock.",
                        holder);
            }
        }
    }

    /** Returns the number of the object's sessions that were lost or killed. Each may pass one signal on. */
    private static long inherited(History history, List<Operation> condition) {
        long from = condition.get(0).start();
        long until = condition.stream().mapToLong(Operation::end).max().orElseThrow() + LivenessChecker.BOUND.toNanos();
        // A paused client reports the loss of its session only when it continues. Its wait is open until then.
        long open = Select.named(condition, "wait").stream()
                .filter(wait -> wait.type() == RecordType.INVOKE)
                .count();
        return open
                + Stream.of(RunKeys.SESSION, RunKeys.EXIT)
                        .flatMap(key -> history.of(key).stream())
                        .filter(end -> end.start() >= from && end.start() <= until)
                        .mapToLong(end -> end.key().equals(RunKeys.EXIT) ? end.argument(0) : 1)
                        .sum();
    }

    private static void checkWait(Operation wait, List<Operation> waits, Findings findings) {
        findings.require(wait.result(1) > wait.argument(0), "A wait ended without a new token.", wait);
        if (hasTimedOut(wait)) {
            findings.require(wait.end() >= deadline(wait), "A wait timed out early.", wait);
            waits.stream()
                    .filter(later ->
                            isSignalled(later) && later.argument(0) > wait.argument(0) && later.end() < deadline(wait))
                    .forEach(later -> findings.require(false, "A later waiter was signalled first.", wait, later));
        }
    }

    private static void checkSignal(Operation signal, List<Operation> waits, Findings findings) {
        List<Operation> around =
                waits.stream().filter(wait -> surrounds(wait, signal)).toList();
        long candidates = around.stream().filter(wait -> !hasTimedOut(wait)).count();
        boolean isWaiterLeft = around.stream().anyMatch(wait -> hasTimedOut(wait) && signal.end() < deadline(wait));
        List<Operation> example =
                Stream.concat(around.stream(), Stream.of(signal)).toList();
        findings.require(
                signal.result(0) <= Math.min(candidates, signal.argument(1)),
                "A signal reports more waiters than it woke or may wake.",
                example);
        findings.require(!isWaiterLeft || signal.result(0) == signal.argument(1), "A signal missed a waiter.", example);
    }

    /** Gives each signal to the waits that end first, which is the best assignment. Returns the remaining waits. */
    private static List<Operation> withoutSignal(List<Operation> waits, List<Operation> signals) {
        List<Operation> left = new ArrayList<>(Select.sorted(
                waits.stream().filter(ConditionChecker::isSignalled).toList(), wait -> wait.result(1)));
        for (Operation signal : signals) {
            long woken = signal.isOk() ? signal.result(0) : signal.argument(1);
            left.stream()
                    .filter(wait -> surrounds(wait, signal))
                    .limit(woken)
                    .toList()
                    .forEach(left::remove);
        }
        return left;
    }

    private static boolean surrounds(Operation wait, Operation signal) {
        return wait.argument(0) < signal.argument(0) && (wait.isUnknown() || signal.argument(0) < wait.result(1));
    }

    private static boolean isSignalled(Operation wait) {
        return wait.isOk() && wait.result(0) == 1;
    }

    private static boolean hasTimedOut(Operation wait) {
        return wait.isOk() && wait.result(0) == 0;
    }

    /** Returns the earliest time at which the wait may time out. The leader's clock may be 1 % faster. */
    private static long deadline(Operation wait) {
        return wait.start() + TimeUnit.MILLISECONDS.toNanos(wait.argument(1)) * 99 / 100;
    }
}
