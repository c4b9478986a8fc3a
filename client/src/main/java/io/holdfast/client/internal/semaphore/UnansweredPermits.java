// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.semaphore;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;

/**
 * The asynchronous acquires of a client whose replies it has not read. A release that is sent behind one of them
 * returns its permits if they were granted before, and adds permits otherwise. The revisions of the two replies tell
 * which. There is at most one entry for each open future.
 */
final class UnansweredPermits {
    /** The acquires of each semaphore, in the order of their calls. */
    private final Map<Long, Set<Acquire>> acquires = new HashMap<>();

    /**
     * The reply to an acquire.
     *
     * @param forget removes a number of its permits from the record of the client
     */
    record Grant(long revision, LongConsumer forget) {}

    /** One acquire. */
    static final class Acquire {
        final CompletableFuture<Grant> grant = new CompletableFuture<>();
        private final long semaphore;
        /** The permits that no release has claimed. */
        private long left;

        private Acquire(long semaphore, long permits) {
            this.semaphore = semaphore;
            this.left = permits;
        }
    }

    synchronized Acquire add(long semaphore, long permits) {
        Acquire acquire = new Acquire(semaphore, permits);
        acquires.computeIfAbsent(semaphore, absent -> new LinkedHashSet<>()).add(acquire);
        return acquire;
    }

    synchronized void remove(Acquire acquire) {
        Set<Acquire> open = acquires.get(acquire.semaphore);
        if (open != null && open.remove(acquire) && open.isEmpty()) {
            acquires.remove(acquire.semaphore);
        }
    }

    /**
     * Sets permits of a release against the oldest acquires, because the cluster grants those first.
     *
     * @param released gets the revision of the release if it succeeds
     */
    synchronized void claim(long semaphore, long permits, CompletableFuture<Long> released) {
        long left = permits;
        while (left > 0 && acquires.containsKey(semaphore)) {
            Acquire oldest =
                    acquires.getOrDefault(semaphore, Set.of()).iterator().next();
            long share = Math.min(left, oldest.left);
            left -= share;
            oldest.left -= share;
            if (oldest.left == 0) {
                remove(oldest);
            }
            CompletableFuture<?> unused = oldest.grant.thenAcceptBoth(released, (grant, revision) -> {
                if (grant.revision() < revision) {
                    grant.forget().accept(share);
                }
            });
        }
    }
}
