// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.chaos.fault.Fault;
import io.holdfast.chaos.part.Parts;
import io.holdfast.chaos.run.Preset;
import io.holdfast.chaos.workload.Workload;
import io.holdfast.client.inspect.ObjectKind;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Tests the command line and its documentation without a cluster. */
class ChaosTest {

    @ParameterizedTest
    @CsvSource({
        "--fault meteor, kill-leader",
        "--workload stack, queue",
        "--nodes 4, Use 3 or 5",
        "--think 1, 2 to 5000",
        "--minutes 0, positive",
        "soak --rounds 0, positive",
        "kills --kills 0, positive",
        "smok, SMOKE",
        "redgate none, --list",
        "--against host:99999, 99999"
    })
    void wrongUsage_exitsWith2_andNamesTheRemedy(String arguments, String remedy) {
        StringWriter errors = new StringWriter();

        int code = Chaos.commandLine().setErr(new PrintWriter(errors, true)).execute(arguments.split(" "));

        assertThat(code).isEqualTo(2);
        assertThat(errors.toString()).contains(remedy);
    }

    @ParameterizedTest
    @CsvSource({
        "kills --kills 50, 10, false",
        "reads --tries 20, 7, false",
        "handovers --clients 16 --handovers 1000, 1, true",
        "queues --items 1000, 1, true"
    })
    void deprecatedOptions_selectTheRounds_orAreReported(String arguments, int rounds, boolean isReported) {
        StringWriter errors = new StringWriter();
        CommandLine command = Chaos.commandLine().setErr(new PrintWriter(errors, true));

        command.parseArgs(arguments.split(" "));

        RunOptions options = (RunOptions) command.getMixins().get("options");
        assertThat(options.plan(1).rounds()).isEqualTo(rounds);
        assertThat(errors.toString().contains("no effect")).isEqualTo(isReported);
    }

    @Test
    void missingInterpreter_provesNothing_andStartsNoCluster(@TempDir Path folder) {
        StringWriter errors = new StringWriter();

        int code = Chaos.commandLine()
                .setErr(new PrintWriter(errors, true))
                .execute("--python", folder.resolve("missing").toString(), "--reports", folder.toString());

        assertThat(code).isEqualTo(3);
        assertThat(errors.toString()).contains("--python needs an interpreter");
    }

    @Test
    void replayCommand_hasTheInterpreterAndThePause() {
        CommandLine command = Chaos.commandLine();

        command.parseArgs("--think", "700", "--python", "python3");

        assertThat(((RunOptions) command.getMixins().get("options")).plan(1).command())
                .endsWith(" --python python3 --think 700");
    }

    @Test
    void presets_nameExistingParts() {
        for (Preset preset : Preset.values()) {
            assertThat(preset.faults()).isSubsetOf(Parts.names(Fault.class));
            assertThat(preset.workloads()).isSubsetOf(Parts.names(Workload.class));
        }
    }

    @Test
    void everyKindOfObject_hasAWorkload() {
        assertThat(Arrays.stream(ObjectKind.values()).filter(kind -> kind != ObjectKind.UNKNOWN))
                .map(kind -> kind.name().toLowerCase(Locale.ROOT).replace('_', '-'))
                .as("kinds; each needs a class <Kind>Workload in the package workload")
                .isSubsetOf(Parts.names(Workload.class));
    }
}
