// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.threads;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class TickerTest {
    @Test
    void shortenPause_whileTheTaskRuns_shortensTheNextPause() throws InterruptedException {
        Semaphore begun = new Semaphore(0);
        Semaphore mayEnd = new Semaphore(0);
        try (Ticker ticker = new Ticker("ticks", () -> {
            begun.release();
            mayEnd.acquireUninterruptibly();
            return TimeUnit.DAYS.toMillis(1);
        })) {
            ticker.start();
            begun.acquire();
            ticker.shortenPause();
            mayEnd.release(2);
            assertThat(begun.tryAcquire(30, TimeUnit.SECONDS)).isTrue();
        }
    }

    @Test
    void shortenPause_duringThePause_endsIt() throws InterruptedException {
        BlockingQueue<Thread> runs = new LinkedBlockingQueue<>();
        try (Ticker ticker = new Ticker("ticks", () -> {
            runs.add(Thread.currentThread());
            return TimeUnit.DAYS.toMillis(1);
        })) {
            ticker.start();
            Thread thread = runs.take();
            while (thread.getState() != Thread.State.TIMED_WAITING) {
                Thread.onSpinWait();
            }

            ticker.shortenPause();

            assertThat(runs.poll(30, TimeUnit.SECONDS)).isSameAs(thread);
        }
    }
}
