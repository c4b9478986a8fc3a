// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.gate;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.chaos.checker.Checker;
import io.holdfast.chaos.part.Parts;
import io.holdfast.patches.SourcePatch;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the list of gates without running them. */
class RedGateTest {

    @Test
    void everyRule_hasAGate() {
        assertThat(RedGate.all()).extracting(RedGate::name).doesNotHaveDuplicates();
        assertThat(RedGate.all())
                .extracting(RedGate::rule)
                .as("rules of the gates; add a class *Gates to the package gate")
                .hasSameElementsAs(Parts.names(Checker.class));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("io.holdfast.chaos.gate.RedGate#all")
    void gate_matchesTheSources_andHasAValidPlan(RedGate gate) throws IOException {
        assertThat(SourcePatch.apply(gate.patches())).isNotEmpty();
        assertThat(gate.plan(1).workloads()).containsExactly(gate.workload());
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("io.holdfast.chaos.gate.RedGate#all")
    @Tag("slow")
    void gate_compiles(RedGate gate, @TempDir Path folder) throws IOException {
        assertThat(SourcePatch.compile(gate.patches(), folder)).isNotEmptyDirectory();
    }
}
