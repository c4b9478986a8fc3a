// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.chaos.stale.RoundBug;
import io.holdfast.chaos.stale.StaleReadRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A few reads from deposed leaders. {@code bin/holdfast chaos stale} makes a hundred. */
@Timeout(900)
class StaleReadIT {
    @Test
    void deposedLeaders_returnNoStaleValue() throws IOException {
        StaleReadRun.Result result = StaleReadRun.run(6, Optional.empty());

        assertThat(result.violations()).isEmpty();
        assertThat(result.exposed())
                .as("reads that were sent to a deposed leader")
                .isPositive();
    }

    @ParameterizedTest
    @EnumSource
    void plantedBug_compiles(RoundBug bug, @TempDir Path folder) throws IOException {
        assertThat(bug.compile(folder)).isNotEmptyDirectory();
    }

    @ParameterizedTest
    @EnumSource
    @Tag("nightly")
    void plantedBug_isDetected(RoundBug bug) throws IOException {
        assertThat(StaleReadRun.run(100, Optional.of(bug)).violations()).isNotEmpty();
    }
}
