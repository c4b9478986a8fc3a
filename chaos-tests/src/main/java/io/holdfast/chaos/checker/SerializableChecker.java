// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Checks that the transactions of a bank are strictly serializable, in the order of their revisions.
 *
 * <p>A state is the number of transfers, followed by the balances; all begin at 0. The arguments of a {@code transfer}
 * are the positions of two accounts in the state, the amount, and the least balance that the first account needs. Its
 * result, and that of a {@code read}, is the revision, 1 if the condition was true, and the state after it.
 */
final class SerializableChecker implements Checker {
    private static final int STATE = 2;

    @Override
    public String description() {
        return "Transactions take effect whole and one at a time, in the order of their revisions and of real time.";
    }

    @Override
    public void check(History history, Findings findings) {
        for (List<Operation> bank : history.objects("bank")) {
            List<Operation> serial = Select.sorted(Select.ok(bank, "transfer", "read"), SerializableChecker::revision);
            HighWaterMark latest = new HighWaterMark(serial, SerializableChecker::revision);
            for (Operation call : serial) {
                latest.before(call)
                        .ifPresent(earlier -> findings.require(
                                revision(earlier) < revision(call),
                                "A transaction has no higher revision than one that had ended before it began.",
                                earlier,
                                call));
            }
            List<Operation> unknown = Select.named(bank, "transfer").stream()
                    .filter(Operation::isUnknown)
                    .toList();
            replay(serial, unknown, findings);
        }
    }

    private static void replay(List<Operation> serial, List<Operation> unknown, Findings findings) {
        long acknowledged = 0;
        for (int i = 0; i < serial.size(); i++) {
            Operation call = serial.get(i);
            boolean hasMoved = call.is("transfer") && call.result(1) == 1;
            List<Long> before = hasMoved ? moved(state(call), call, -1) : state(call);
            if (call.is("transfer")) {
                findings.require(
                        isCovered(before, call) == hasMoved, "A transfer took the wrong branch for its balance.", call);
            }
            List<Long> previous = i == 0 ? Collections.nCopies(before.size(), 0L) : state(serial.get(i - 1));
            List<Operation> begun =
                    unknown.stream().filter(each -> each.start() <= call.end()).toList();
            findings.require(
                    before.get(0) - acknowledged <= begun.size() && leadsTo(previous, before, begun),
                    "No transfers lead from the state after one transaction to the state before the next.",
                    serial.subList(Math.max(0, i - 1), i + 1));
            acknowledged += hasMoved ? 1 : 0;
        }
    }

    /** Returns whether these transfers explain a change. The credit of the accounts bounds the number of states. */
    private static boolean leadsTo(List<Long> from, List<Long> to, List<Operation> transfers) {
        Set<List<Long>> states = Set.of(from);
        for (long count = from.get(0); count < to.get(0); count++) {
            states = states.stream()
                    .flatMap(state -> transfers.stream()
                            .filter(transfer -> isCovered(state, transfer))
                            .map(transfer -> moved(state, transfer, 1)))
                    .collect(Collectors.toSet());
        }
        return states.contains(to);
    }

    private static boolean isCovered(List<Long> state, Operation transfer) {
        return state.get((int) transfer.argument(0)) >= transfer.argument(3);
    }

    /** Returns the state after a transfer for the direction 1, and the state before it for -1. */
    private static List<Long> moved(List<Long> state, Operation transfer, int direction) {
        int from = (int) transfer.argument(0);
        int to = (int) transfer.argument(1);
        List<Long> next = new ArrayList<>(state);
        next.set(0, next.get(0) + direction);
        next.set(from, next.get(from) - direction * transfer.argument(2));
        next.set(to, next.get(to) + direction * transfer.argument(2));
        return next;
    }

    private static long revision(Operation call) {
        return call.result(0);
    }

    private static List<Long> state(Operation call) {
        return call.result().subList(STATE, call.result().size());
    }
}
