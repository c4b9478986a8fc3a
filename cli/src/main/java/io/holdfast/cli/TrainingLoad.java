// SPDX-License-Identifier: Apache-2.0
package io.holdfast.cli;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.dict.SharedDict;
import io.holdfast.client.errors.HoldfastException;
import io.holdfast.client.lock.SharedLock;
import io.holdfast.client.lock.SharedLockTable;
import io.holdfast.client.queue.SharedQueue;
import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/** Repeats the most common calls, so that the JVM of {@link NodeTraining} collects their profiles. */
final class TrainingLoad {
    private static final int CLIENTS = 4;

    /** Number of keys. It exceeds the cache of decoded rows, so the nodes use all layers of the store. */
    private static final int KEYS = 200_000;

    private static final int BURST = 256;
    private static final int ROUNDS_PER_BURST = 4;

    private TrainingLoad() {}

    /**
     * Blocks for the given time, and until each client has finished its round. A client ends early if a call fails, for
     * example after a pause of the machine. That only costs profiles.
     */
    static void run(String address, Duration time) throws InterruptedException, ExecutionException {
        long end = System.nanoTime() + time.toNanos();
        Callable<String> caller = () -> {
            try (HoldfastClient client = HoldfastClient.connect(address)) {
                return "caller ended rounds=" + call(client, end);
            } catch (HoldfastException | CompletionException e) {
                return "caller failed cause=" + e;
            }
        };
        try (ExecutorService threads = Executors.newFixedThreadPool(CLIENTS)) {
            for (Future<String> done : threads.invokeAll(Collections.nCopies(CLIENTS, caller))) {
                System.out.println(done.get());
            }
        }
    }

    private static int call(HoldfastClient client, long end) throws InterruptedException {
        SharedLock lock = client.lock("lock");
        SharedLockTable locks = client.locks("locks");
        SharedDict<String, Object> dict = client.dict("dict");
        SharedQueue<Object> queue = client.queue("queue");
        byte[] value = new byte[100];
        int rounds = 0;
        do {
            String key = randomKey();
            lock.acquire().close();
            locks.get(key).acquire().close();
            dict.put(key, key);
            queue.put(String.valueOf(dict.get(key)));
            queue.take();
            if (rounds++ % ROUNDS_PER_BURST == 0) {
                Stream.generate(() -> dict.putAsync(randomKey(), value))
                        .limit(BURST)
                        .toList()
                        .forEach(CompletableFuture::join);
            }
        } while (System.nanoTime() - end < 0);
        return rounds;
    }

    private static String randomKey() {
        return "key-" + ThreadLocalRandom.current().nextInt(KEYS);
    }
}
