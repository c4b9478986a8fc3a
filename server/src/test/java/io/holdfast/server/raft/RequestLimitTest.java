// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.holdfast.server.fixture.SimulatedDisk;
import io.holdfast.server.metrics.DiskWaits.Part;
import io.holdfast.server.metrics.WaitTracker;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class RequestLimitTest {
    private final SimulatedDisk disk = new SimulatedDisk();
    private final RequestLimit limit = new RequestLimit(disk.waits.of(Part.REQUESTS), disk.stalls, Duration.ZERO);

    /** Runs requests that do not end before the last one. */
    private int atOnce(int requests) throws IOException {
        return requests == 0 ? 0 : limit.run(() -> 1 + atOnce(requests - 1));
    }

    @Test
    void stalledStore_boundsTheEntries_untilItContinues() throws IOException {
        int half = (int) RequestLimit.UNAPPLIED_BYTES / 2;
        limit.accept(1, 3 * half);
        WaitTracker.Wait wait = disk.hang(Part.STORE, 2_000);
        limit.accept(1, half);
        assertThatThrownBy(() -> limit.accept(1, half)).hasMessageContaining("until its store continues");

        wait.end();
        limit.accept(1, half);
        disk.hang(Part.STORE, 2_000);
        limit.accept(1, half);
    }

    @Test
    void requestAboveTheLimit_isRefused_untilEarlierOnesEnd() throws IOException {
        assertThatThrownBy(() -> atOnce(RequestLimit.THREADS + 1)).hasMessageContaining("32 earlier requests");

        assertThat(atOnce(RequestLimit.THREADS)).isEqualTo(RequestLimit.THREADS);
    }
}
