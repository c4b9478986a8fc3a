// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.power;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.value.SharedValue;
import io.holdfast.client.value.Typecode;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Sends one write every ten milliseconds, whether or not the last one was answered. So a pause of the cluster appears
 * with its full length, as users see it.
 */
final class OpenLoopWriter implements AutoCloseable {
    private static final long PERIOD_MILLIS = 10;

    private final SharedValue<Long> counter;
    private final ScheduledExecutorService schedule = Executors.newSingleThreadScheduledExecutor();
    private final ConcurrentLinkedQueue<Write> answered = new ConcurrentLinkedQueue<>();

    /** An acknowledged write: when it was sent and when its answer came, by {@link System#nanoTime}. */
    record Write(long sentAt, long answeredAt) {}

    OpenLoopWriter(HoldfastClient client, String name) {
        this.counter = client.value(name, Typecode.INT64, 0L);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // it ends with the schedule
    void start() {
        schedule.scheduleAtFixedRate(this::write, PERIOD_MILLIS, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the result is recorded
    private void write() {
        long at = System.nanoTime();
        counter.addAndGetAsync(1L).whenComplete((sum, failure) -> {
            if (failure == null) {
                answered.add(new Write(at, System.nanoTime()));
            }
        });
    }

    /** Returns the time of the first answer to a write that was sent after that moment; 0 if there is none yet. */
    long firstAnswerAfter(long moment) {
        return answered.stream()
                .filter(write -> write.sentAt() >= moment)
                .mapToLong(Write::answeredAt)
                .min()
                .orElse(0);
    }

    /** Stops sending. Earlier writes may still be answered. */
    @Override
    public void close() {
        schedule.shutdownNow();
    }
}
