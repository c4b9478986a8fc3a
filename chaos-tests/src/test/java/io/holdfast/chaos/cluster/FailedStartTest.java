// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.chaos.heap.load.BystanderProgram;
import io.holdfast.chaos.heap.load.LoadProgram;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FailedStartTest {
    @ParameterizedTest
    @ValueSource(classes = {ClientProgram.class, LoadProgram.class, BystanderProgram.class})
    void programThatFailsToStart_ends(Class<?> main, @TempDir Path folder) {
        try (ClientProcess process = ClientProcess.start("127.0.0.1:1", folder, "x", Program.of(main, List.of("?")))) {
            assertThatThrownBy(() -> process.await("ready", Duration.ofSeconds(30)))
                    .hasMessageContaining("ended before it printed");
        }
        assertThat(folder.resolve("x.err")).content().contains("NumberFormatException");
    }
}
