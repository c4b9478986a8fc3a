// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Phaser;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ElasticThreadsTest {
    private static final int BURST = 250;

    /** Checks without a delay. The threads then seem as slow as on an overloaded machine. */
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1) {
        @Override
        public ScheduledFuture<?> schedule(Runnable command, long delay, TimeUnit unit) {
            return super.schedule(command, 0, unit);
        }
    };

    private final ElasticThreads pool = new ElasticThreads("elastic", null, timer);
    private final Semaphore done = new Semaphore(0);

    @AfterEach
    void close() {
        timer.shutdownNow();
        pool.close(0);
    }

    @Test
    void burstsOfShortTasks_needFewThreads() throws InterruptedException {
        Set<Thread> used = ConcurrentHashMap.newKeySet();

        for (int burst = 0; burst < 1_000; burst++) {
            runBurst(() -> used.add(Thread.currentThread()));
        }

        assertThat(used.size()).isLessThan(BURST / 4);
    }

    @Test
    void tasksThatWaitForEachOther_getAThreadEach() throws InterruptedException {
        runBurst(new Phaser(BURST)::arriveAndAwaitAdvance);
    }

    private void runBurst(Runnable task) throws InterruptedException {
        for (int i = 0; i < BURST; i++) {
            pool.execute(() -> {
                task.run();
                done.release();
            });
        }
        assertThat(done.tryAcquire(BURST, 1, TimeUnit.MINUTES)).isTrue();
    }
}
