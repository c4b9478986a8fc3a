// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.chaos.checker.Verdict;
import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import io.holdfast.chaos.history.RecordType;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a run without evidence is not valid. */
class RunEvidenceTest {

    @ParameterizedTest
    @CsvSource({
        "run/fault, OK, OK, VALID",
        "run/fault, FAIL, OK, UNKNOWN",
        "run/fault, OK, INFO, UNKNOWN",
        "run/other, OK, OK, UNKNOWN"
    })
    void verdict_needsAFaultAndACall(String key, RecordType fault, RecordType call, Verdict expected) {
        History history = new History(List.of(operation(key, fault), operation("barrier/x", call)));

        assertThat(RunEvidence.of(history, List.of("barrier"), true).verdict()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"py2.0, add, VALID", "py2.0, open, UNKNOWN", "p1.0, add, UNKNOWN"})
    void runWithPython_needsACallOfPython(String worker, String call, Verdict expected) {
        History history = new History(
                List.of(new Operation(worker, 1, "counter/x", call, List.of(), RecordType.OK, List.of(), 0, 1, "")));
        var findings = RunEvidence.of(history, List.of(), false);

        RunEvidence.addClients(history, "Python", "py", List.of("counter"), findings);

        assertThat(findings.verdict()).isEqualTo(expected);
    }

    private static Operation operation(String key, RecordType type) {
        return new Operation("a", 1, key, "await", List.of(), type, List.of(), 0, 1, "");
    }
}
