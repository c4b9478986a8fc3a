// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.util.TimeDuration;
import org.apache.ratis.util.TimeoutExecutor;
import org.junit.jupiter.api.Test;

class RatisTimersTest {
    @Test
    void sharedTimers_canEnd_andStartAgain() throws Exception {
        Thread first = timerThread();

        RatisTimers.stop();

        await().until(() -> !first.isAlive());
        assertThat(timerThread()).isNotSameAs(first);
    }

    private static Thread timerThread() throws Exception {
        CompletableFuture<Thread> thread = new CompletableFuture<>();
        TimeoutExecutor.getInstance()
                .onTimeout(
                        TimeDuration.ZERO,
                        () -> thread.complete(Thread.currentThread()),
                        thread::completeExceptionally);
        return thread.get(1, TimeUnit.MINUTES);
    }
}
