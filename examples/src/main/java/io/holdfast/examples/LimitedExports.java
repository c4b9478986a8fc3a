// SPDX-License-Identifier: Apache-2.0
package io.holdfast.examples;

import io.holdfast.client.HoldfastClient;
import io.holdfast.client.lock.LockHandle;
import io.holdfast.client.lock.SharedReadWriteLock;
import io.holdfast.client.ratelimiter.Rate;
import io.holdfast.client.ratelimiter.SharedRateLimiter;
import java.time.Duration;
import java.util.List;

/** Lets each customer export a catalog twice an hour. Exports run together, but never during an import. */
public final class LimitedExports {
    private LimitedExports() {}

    public static void main(String[] args) throws InterruptedException {
        String addresses = args.length > 0 ? args[0] : "127.0.0.1:4501,127.0.0.1:4502,127.0.0.1:4503";
        try (HoldfastClient client = HoldfastClient.connect(addresses)) {
            Rate rate = Rate.of(2, Duration.ofHours(1));
            SharedRateLimiter exports = client.rateLimiter("exports", rate);
            SharedReadWriteLock catalog = client.readWriteLock("catalog");
            for (String customer : List.of("a", "a", "a", "b")) {
                System.out.println("customer " + customer + ": " + export(exports, catalog, customer));
            }
            client.delete("exports"); // so that the next run prints the same
        }
    }

    private static String export(SharedRateLimiter exports, SharedReadWriteLock catalog, String customer)
            throws InterruptedException {
        if (!exports.forKey(customer).tryAcquire()) {
            return "too many requests";
        }
        try (LockHandle held = catalog.readLock().acquire()) {
            // Read the catalog here. An import holds the write lock.
            return held.isHeld() ? "exported" : "try again";
        }
    }
}
