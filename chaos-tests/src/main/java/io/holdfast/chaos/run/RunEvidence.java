// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.run;

import io.holdfast.chaos.checker.Findings;
import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import io.holdfast.chaos.history.RecordType;
import io.holdfast.chaos.history.RunKeys;
import io.holdfast.chaos.part.Part;
import io.holdfast.chaos.part.Parts;
import io.holdfast.chaos.workload.Workload;
import java.util.List;

/** Checks that a run did what its plan says. Without that, a history without a violation proves nothing. */
final class RunEvidence implements Part {

    @Override
    public String name() {
        return "evidence";
    }

    @Override
    public String description() {
        return "Each kind of fault had an observed effect, and the main calls of each workload took effect.";
    }

    /** @param isFaultRequested whether the user has asked for any fault */
    static Findings of(History history, List<String> workloads, boolean isFaultRequested) {
        Findings findings = new Findings(new RunEvidence());
        List<Operation> faults = history.of(RunKeys.FAULT);
        if (isFaultRequested && faults.isEmpty()) {
            findings.unknown("The run injected no fault.");
        }
        faults.stream().map(Operation::name).distinct().forEach(name -> {
            findings.passed(1);
            if (faults.stream().noneMatch(fault -> fault.is(name) && fault.isOk())) {
                findings.unknown(
                        "The fault " + name + " had no observed effect. Use more --rounds, or other workloads.");
            }
        });
        for (String workload : workloads) {
            for (String name : Parts.named(Workload.class, workload).essentialCalls()) {
                findings.passed(1);
                if (history.objects(workload).stream()
                        .flatMap(List::stream)
                        .noneMatch(call -> call.is(name) && (call.isOk() || call.type() == RecordType.NOTE))) {
                    findings.unknown(
                            "No call '" + name + "' of the workload " + workload + " took effect. Use more --minutes.");
                }
            }
        }
        return findings;
    }

    /** Requires calls of the processes with a prefix in each workload, because Java's alone satisfy all rules. */
    static void addClients(History history, String sort, String prefix, List<String> workloads, Findings findings) {
        for (String workload : workloads) {
            findings.passed(1);
            if (history.objects(workload).stream()
                    .flatMap(List::stream)
                    .noneMatch(call -> call.worker().startsWith(prefix) && call.isOk() && !call.is("open"))) {
                findings.unknown(
                        "No call of " + sort + " in the workload " + workload + " took effect. Use more --minutes.");
            }
        }
    }
}
