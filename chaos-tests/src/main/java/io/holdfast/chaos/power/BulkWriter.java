// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.power;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.dict.SharedDict;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Keeps several large writes in flight, so that each sync of the log covers many pages. The writes are numbered, and go
 * to the keys of a dict in turn.
 */
final class BulkWriter implements Runnable {
    private static final int KEYS = 64;
    private static final int ON_THEIR_WAY = 16;
    private static final int MAX_BYTES = 40_000;

    private final SharedDict<Long, byte[]> dict;
    private final Random random;
    private final Semaphore window = new Semaphore(ON_THEIR_WAY);
    private final AtomicLongArray acknowledged = new AtomicLongArray(KEYS);
    private final AtomicLong count = new AtomicLong();
    private final Set<Long> unknown = ConcurrentHashMap.newKeySet();
    private volatile boolean stopped;

    BulkWriter(HoldfastClient client, long seed) {
        this.dict = client.dict("bulk", Long.class, byte[].class);
        this.random = new Random(seed);
    }

    @Override
    public void run() {
        try {
            for (long number = 1; !stopped; number++) {
                window.acquire();
                write(number);
            }
            window.acquire(ON_THEIR_WAY); // the last ones have an outcome
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the result is recorded
    private void write(long number) {
        byte[] value = new byte[Long.BYTES + random.nextInt(MAX_BYTES)];
        random.nextBytes(value);
        ByteBuffer.wrap(value).putLong(number);
        int key = (int) (number % KEYS);
        dict.updateAsync(Map.of((long) key, value)).whenComplete((done, failure) -> {
            if (failure == null) {
                acknowledged.accumulateAndGet(key, number, Math::max);
                count.incrementAndGet();
            } else {
                unknown.add(number);
            }
            window.release();
        });
    }

    long acknowledgedCount() {
        return count.get();
    }

    void stop() {
        stopped = true;
    }

    /**
     * Returns the violations. Each key must have the last acknowledged write, a later one, or one with an unknown
     * outcome.
     */
    List<String> violations() {
        List<String> found = new ArrayList<>();
        for (int key = 0; key < KEYS; key++) {
            byte[] value = dict.get((long) key);
            long stored = value == null ? 0 : ByteBuffer.wrap(value).getLong();
            if (stored < acknowledged.get(key) && !unknown.contains(stored)) {
                found.add("the write " + acknowledged.get(key) + " was acknowledged, but its key has the write "
                        + stored);
            }
        }
        return found;
    }
}
