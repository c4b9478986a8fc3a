// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.checker;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.chaos.history.History;
import io.holdfast.chaos.history.Operation;
import io.holdfast.chaos.history.RecordType;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MixedCheckerTest {
    /** Creates the dict, and begins a put of 7. */
    private static final String ACTIONS = "1-2 a act(0,0,0,0,0,1); 3-%d a act(0,0,1,0,0,7) %s";

    @Test
    void observation_mustEqualThePredictionForTheLastAction() {
        assertThat(verdict(ACTIONS.formatted(4, "ok"), "[{a/1=7}]")).isEqualTo(Verdict.VALID);
        assertThat(verdict(ACTIONS.formatted(4, "ok"), "[{}]")).isEqualTo(Verdict.VIOLATION);
    }

    @Test
    void actionWithoutAnOutcome_needsNoObservation() {
        for (String type : List.of("info", "fail", "invoke")) {
            assertThat(verdict(ACTIONS.formatted(4, type))).isEqualTo(Verdict.VALID);
        }
    }

    @Test
    void changeThatNeverArrives_isAViolation_unlessAFaultExplainsIt() {
        String open = ACTIONS.formatted(40, "invoke") + "; 8-8 a awaits note";

        assertThat(verdict(open)).isEqualTo(Verdict.VIOLATION);
        assertThat(verdict(open + "; 5-30 r run/fault:halves(0)")).isEqualTo(Verdict.VALID);
    }

    @Test
    void slowAction_hangsOnlyIfOnePartExceedsTheBound() {
        String slow = ACTIONS.formatted(60, "invoke") + "; 20-20 a advances note";

        assertThat(verdict(slow + "; 40-40 a advances note")).isEqualTo(Verdict.VALID);
        assertThat(verdict(slow)).isEqualTo(Verdict.VIOLATION);
        assertThat(verdict(slow + "; 50-50 a advances note")).isEqualTo(Verdict.VIOLATION);
        assertThat(verdict(slow + "; 40-40 b run/other:advances note")).isEqualTo(Verdict.VIOLATION);
    }

    private static Verdict verdict(String calls, String... cached) {
        History history = Histories.parse("mixed", calls);
        List<Operation> all = new ArrayList<>(history.operations());
        for (String text : cached) {
            all.add(new Operation(
                    "a",
                    1,
                    "mixed/x",
                    "CACHE",
                    List.of(),
                    RecordType.NOTE,
                    List.of(),
                    history.end(),
                    history.end(),
                    text));
        }
        return Findings.of(new MixedChecker(), new History(all)).verdict();
    }
}
