// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.driver;

import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionService;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Threads that make the calls of all benchmarks of a cluster. Thread-safe. */
public final class Callers {
    private static final long PUT_MILLIS = 10;

    private final ExecutorService threads = Executors.newCachedThreadPool();

    /**
     * Runs one window of a {@link LoadLoop}, with a thread for each call.
     *
     * @param inRounds whether all callers must make the same number of calls, as the parties of a barrier
     * @param rate calls per second of all callers; 0 for a closed loop
     * @throws ExecutionException as soon as a call fails
     */
    public Window run(List<Driver.Call> calls, boolean inRounds, long millis, double rate)
            throws InterruptedException, ExecutionException {
        CountDownLatch ready = new CountDownLatch(calls.size());
        CompletableFuture<LoadLoop> started = new CompletableFuture<>();
        CompletionService<Long> ended = new ExecutorCompletionService<>(threads);
        for (Driver.Call call : calls) {
            var _ = ended.submit(() -> {
                ready.countDown();
                return started.join().run(call, inRounds);
            });
        }
        ready.await();
        started.complete(new LoadLoop(new LoadLoop.Time() {}, TimeUnit.MILLISECONDS.toNanos(millis), rate));
        LongSummaryStatistics counts = new LongSummaryStatistics();
        for (int i = 0; i < calls.size(); i++) {
            counts.accept(ended.take().get());
        }
        return started.join().window(counts);
    }

    /**
     * Waits for the end of a failover: begins a put every 10 ms, and returns when one is acknowledged. Each attempt is
     * a new call, so that the result does not depend on the timeout of one call.
     */
    public void recover(Driver.Call put) throws InterruptedException {
        CountDownLatch acknowledged = new CountDownLatch(1);
        do {
            var _ = threads.submit(() -> {
                put.run();
                acknowledged.countDown();
                return true;
            });
        } while (!acknowledged.await(PUT_MILLIS, TimeUnit.MILLISECONDS));
    }
}
