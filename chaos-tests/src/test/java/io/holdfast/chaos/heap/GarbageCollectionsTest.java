// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.heap;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class GarbageCollectionsTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @Test
    void collection_thatRuns_blocksNoCaller_andIsAViolationUntilItEnds() {
        Semaphore ends = new Semaphore(0);
        GarbageCollections collections = new GarbageCollections(ends::acquireUninterruptibly);

        collections.begin();
        collections.begin();

        assertThat(collections.finish(Duration.ZERO)).get().asString().contains("still ran");
        ends.release();
        assertThat(collections.finish(PATIENCE)).isEmpty();
        assertThat(collections.completed()).isOne();
    }

    @Test
    void collection_thatFails_staysAViolation() {
        AtomicInteger calls = new AtomicInteger();
        GarbageCollections collections = new GarbageCollections(() -> {
            if (calls.incrementAndGet() == 1) {
                throw new IllegalStateException("no leader");
            }
        });

        for (int i = 0; i < 2; i++) {
            collections.begin();
            assertThat(collections.finish(PATIENCE)).get().asString().contains("no leader");
        }
        assertThat(collections.completed()).isZero();
    }
}
