// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.heap;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks in every build that the bugs of {@link HeapBugsIT}, which runs nightly, still match the sources. */
class BrokenBoundTest {
    @ParameterizedTest
    @MethodSource("io.holdfast.chaos.heap.HeapBugsIT#bounds")
    void texts_areInTheSources(BrokenBound bound, @TempDir Path folder) throws IOException {
        assertThat(bound.compile(folder)).isNotEmptyDirectory();
    }
}
