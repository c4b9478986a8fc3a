// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.threads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ThreadScopeTest {
    private final List<Error> errors = new CopyOnWriteArrayList<>();
    private final ThreadScope scope = new ThreadScope("test", errors::add);

    @Test
    void errorOfAPeriodicTask_isReported_andTheEndStopsItsPool() {
        Error full = new OutOfMemoryError("seeded");
        NodeThreads.create(scope, "creator", () -> {
                    var _ = NodeThreads.scheduler("periodic")
                            .scheduleWithFixedDelay(
                                    () -> {
                                        throw full;
                                    },
                                    0,
                                    1,
                                    TimeUnit.SECONDS);
                })
                .start();

        await().untilAsserted(() -> assertThat(errors).containsExactly(full));
        scope.end();
        await().until(() -> scope.activeCount() == 0);
    }

    @Test
    void errorInAPoolOfTheProgram_isNotFatal() {
        Thread worker = ForkJoinPool.defaultForkJoinWorkerThreadFactory.newThread(new ForkJoinPool(1));

        scope.uncaughtException(worker, new AssertionError("seeded"));

        assertThat(errors).isEmpty();
    }

    @Test
    void exceptionsAndStackOverflows_areNotFatal() {
        scope.uncaughtException(Thread.currentThread(), new IllegalStateException("seeded"));
        scope.uncaughtException(Thread.currentThread(), new StackOverflowError("seeded"));

        assertThat(errors).isEmpty();
    }
}
