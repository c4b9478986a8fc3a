// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks the rounds of barriers. A wait has the arguments (round, parties); the note of an action has (round). */
final class BarrierChecker implements Checker {

    @Override
    public String description() {
        return "All parties of a round pass or none: after the last arrival and one action, with distinct indexes.";
    }

    @Override
    public void check(History history, Findings findings) {
        for (List<Operation> barrier : history.objects("barrier")) {
            Select.named(barrier, "await", "action").stream()
                    .collect(Collectors.groupingBy(each -> each.argument(0)))
                    .values()
                    .forEach(round -> checkRound(round, findings));
        }
    }

    private static void checkRound(List<Operation> round, Findings findings) {
        List<Operation> parties = Select.named(round, "await");
        List<Operation> actions = Select.named(round, "action");
        findings.require(actions.size() <= 1, "The action ran more than once.", round);
        Set<Long> indexes = new HashSet<>();
        for (Operation passed : Select.ok(round, "await")) {
            long index = passed.result(0);
            long arrived = parties.stream()
                    .filter(party -> party.start() <= passed.end())
                    .count();
            findings.require(
                    index >= 0 && index < passed.argument(1) && indexes.add(index),
                    "The indexes are not a permutation.",
                    round);
            findings.require(arrived == passed.argument(1), "A party passed before the last one arrived.", round);
            findings.require(
                    parties.stream().noneMatch(Operation::isFailed), "The barrier broke for only some parties.", round);
            findings.require(
                    actions.stream().anyMatch(action -> action.end() <= passed.end()),
                    "A party passed before the action ran.",
                    round);
        }
    }
}
