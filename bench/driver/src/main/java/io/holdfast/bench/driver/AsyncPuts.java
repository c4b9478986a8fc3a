// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.driver;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/** Load of one thread that keeps {@value #IN_FLIGHT} puts of {@value #VALUE_BYTES} bytes in flight. */
final class AsyncPuts {
    static final int IN_FLIGHT = 1_000;
    private static final int VALUE_BYTES = 64;

    private AsyncPuts() {}

    /** Puts to the keys until they or the time end, and waits for all results. Throws the failure of a put. */
    static Window run(Driver.AsyncPut put, IntStream keys, long millis) throws Exception {
        Histogram latencies = new ConcurrentHistogram(TimeUnit.HOURS.toNanos(1), 3);
        Semaphore room = new Semaphore(IN_FLIGHT);
        CompletableFuture<Boolean> failed = new CompletableFuture<>();
        byte[] value = new byte[VALUE_BYTES];
        long began = System.nanoTime();
        long nanos = TimeUnit.MILLISECONDS.toNanos(millis);
        for (var each = keys.iterator(); each.hasNext() && !failed.isDone() && System.nanoTime() - began < nanos; ) {
            room.acquire();
            long start = System.nanoTime();
            var _ = put.begin(each.nextInt(), value).whenComplete((result, failure) -> {
                if (failure != null) {
                    failed.completeExceptionally(failure);
                }
                latencies.recordValue(System.nanoTime() - start);
                room.release();
            });
        }
        room.acquire(IN_FLIGHT);
        failed.getNow(false);
        return new Window(System.nanoTime() - began, latencies.getTotalCount(), latencies.getTotalCount(), latencies);
    }
}
