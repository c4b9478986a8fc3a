// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.holdfast.chaos.cluster.Await;
import io.holdfast.client.HoldfastClient;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.SharedLock;
import io.holdfast.client.value.SharedValue;
import io.holdfast.client.value.Typecode;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;

/** Load that counts under a lock. No call may fail, each count must follow the previous one, and tokens must grow. */
final class Ledger implements AutoCloseable {
    private final HoldfastClient client;
    private final FutureTask<Void> task = new FutureTask<>(this::run);
    private final AtomicLong longestGap = new AtomicLong();
    private volatile long count;
    private volatile long token;
    private volatile boolean stopping;
    private long lastResult = System.nanoTime();

    Ledger(String addresses) {
        client = HoldfastClient.builder()
                .addresses(addresses)
                .ttl(Duration.ofMinutes(1))
                .connect();
        new Thread(task, "ledger").start();
        awaitProgress("start");
    }

    private Void run() throws InterruptedException {
        SharedLock lock = client.lock("ledger/lock");
        SharedValue<Long> counter = client.value("ledger/count", Typecode.INT64, 0L);
        count = counter.get();
        while (!stopping) {
            try (LockHandle held = lock.acquire()) {
                noteResult();
                assertThat(held.token()).isGreaterThan(token);
                token = held.token();
                long next = counter.guardedBy(held).addAndGet(1L);
                noteResult();
                assertThat(next).isEqualTo(count + 1);
                count = next;
            }
            noteResult();
            Await.pause(10); // leaves processor time for nodes that start
        }
        return null;
    }

    private void noteResult() {
        long now = System.nanoTime();
        longestGap.accumulateAndGet(now - lastResult, Math::max);
        lastResult = now;
    }

    long count() {
        return count;
    }

    long token() {
        return token;
    }

    /** Waits for further counts, and prints the longest time without a result since the last call. */
    void awaitProgress(String step) {
        for (int i = 0; i < 5; i++) {
            long before = count;
            Await.until(Operator.PATIENCE, () -> task.isDone() || count > before, "no count after " + step);
        }
        assertThat(task).as(step).isNotDone();
        System.out.printf("%s: longest gap %d ms%n", step, longestGap.getAndSet(0) / 1_000_000);
    }

    @Override
    public void close() {
        stopping = true;
        try (client) {
            assertThat(task).succeedsWithin(Operator.PATIENCE);
        }
    }
}
