// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.chaos.checker.Verdict;
import io.holdfast.chaos.gate.RedGate;
import io.holdfast.chaos.report.RunResult;
import io.holdfast.chaos.run.ChaosRun;
import io.holdfast.chaos.run.Preset;
import io.holdfast.chaos.run.RunPlan;
import io.holdfast.chaos.workload.HttpSteps;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the suite once on the product, and once on a planted bug. */
@Timeout(600)
class ChaosRunIT {

    private static final Path REPORTS = Path.of("target/chaos-reports");
    private static final long SEED = Long.getLong("seed", 1);

    @Test
    @Tag("long")
    void smokeRun_isValid() throws Exception {
        RunPlan plan = new RunPlan(
                Preset.SMOKE.workloads(), Preset.SMOKE.faults(), SEED, 3, 1, Optional.empty(), Optional.empty());

        RunResult result = new ChaosRun(plan, REPORTS, System.out).run();

        assertThat(result.verdict()).as("%s", result).isEqualTo(Verdict.VALID);
        assertThat(result.findings())
                .extracting(each -> each.rule().name())
                .contains("register", "mutual-exclusion", "queue-loss", "replica");
    }

    @Test
    @Tag("nightly")
    void runWithHttpCallers_isValid() throws Exception {
        RunPlan plan =
                new RunPlan(HttpSteps.names(), Preset.SMOKE.faults(), SEED, 3, 1, Optional.empty(), Optional.empty());

        RunResult result = new ChaosRun(plan.withHttp(true), REPORTS, System.out).run();

        assertThat(result.verdict()).as("%s", result).isEqualTo(Verdict.VALID);
    }

    @Test
    @Tag("long")
    void plantedBug_isDetected() throws Exception {
        gate_detectsItsBug(RedGate.named("duplicate-applied").orElseThrow());
    }

    @Tag("nightly")
    @Execution(ExecutionMode.CONCURRENT)
    @ParameterizedTest(name = "{index}")
    @MethodSource("io.holdfast.chaos.gate.RedGate#all")
    void gate_detectsItsBug(RedGate gate) throws Exception {
        RunResult result = gate.run(SEED, REPORTS, System.out);

        assertThat(result.violated()).as("%s", result).contains(gate.rule());
    }
}
