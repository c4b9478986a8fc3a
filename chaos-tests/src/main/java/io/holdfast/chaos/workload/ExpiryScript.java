// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.workload;

import io.holdfast.chaos.cluster.Await;
import io.holdfast.client.dict.SharedDict;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/** Writes entries with a TTL. Log time is never faster than real time, so no entry may be missing before it. */
final class ExpiryScript implements Script {

    private static final Duration TTL = Duration.ofMillis(300);

    @Override
    public void run(Trial trial) {

        SharedDict<Integer, Long> dict =
                trial.create(client -> client.newDict(client.codec(Integer.class), trial.values()));
        SharedDict<Integer, Long> expiring = dict.expiringAfter(TTL);
        trial.expect("write", () -> dict.putAll(Map.of(0, 0L, 1, 0L)), 2, dict::size);
        trial.expect("write with a TTL", "lasts", () -> {
            long began = System.nanoTime();
            expiring.replace(1, 1L);
            expiring.put(2, 1L);
            expiring.putIfAbsent(3, 1L);
            expiring.putAll(Map.of(4, 1L));
            awaitFewer(dict, 5);
            return System.nanoTime() - began < TTL.toNanos() ? "ends early" : "lasts";
        });
        trial.expect("replace a TTL", () -> expiring.put(5, 1L), 2L, () -> {
            dict.put(5, 2L);
            expiring.put(6, 1L); // it expires last
            return dict.get(5);
        });
        trial.expect("expire", () -> awaitFewer(dict, 3), "{0=0, 5=2}", () -> new TreeMap<>(dict.copy()));
    }

    private static void awaitFewer(SharedDict<?, ?> dict, int entries) {
        while (dict.size() >= entries) {
            Await.pause(25);
        }
    }
}
