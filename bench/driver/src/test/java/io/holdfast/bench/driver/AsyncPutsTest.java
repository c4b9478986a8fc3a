// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AsyncPutsTest {
    private static final int KEYS = 2 * AsyncPuts.IN_FLIGHT;

    @Test
    void window_hasEachResult() throws Exception {
        Driver.AsyncPut put = (key, value) -> CompletableFuture.completedFuture(key);

        assertThat(AsyncPuts.run(put, IntStream.range(0, KEYS), Long.MAX_VALUE).most())
                .isEqualTo(KEYS);
    }

    @Test
    void failedPut_failsTheWindow() {
        Driver.AsyncPut put = (key, value) -> CompletableFuture.failedFuture(new IOException("refused"));

        assertThatThrownBy(() -> AsyncPuts.run(put, IntStream.range(0, KEYS), Long.MAX_VALUE))
                .hasRootCauseMessage("refused");
    }
}
