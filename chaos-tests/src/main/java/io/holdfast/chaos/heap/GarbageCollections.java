// SPDX-License-Identifier: Apache-2.0
package io.holdfast.chaos.heap;

import io.holdfast.chaos.cluster.Await;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs collections of unreferenced objects beside a load, one at a time. A collection gets only a share of each entry,
 * so it has no time limit before the load has ended.
 */
final class GarbageCollections {
    private final Runnable collect;
    private final AtomicInteger completed = new AtomicInteger();
    private CompletableFuture<Optional<String>> failure = CompletableFuture.completedFuture(Optional.empty());

    /** @param collect blocks until one collection has ended */
    GarbageCollections(Runnable collect) {
        this.collect = collect;
    }

    /** Begins a collection, unless one is running or has failed. */
    void begin() {
        if (failure.isDone() && failure.join().isEmpty()) {
            failure = CompletableFuture.runAsync(collect, GarbageCollections::startDaemon)
                    .thenRun(completed::incrementAndGet)
                    .handle((_, thrown) -> Optional.ofNullable(thrown)
                            .map(each -> "a collection of unreferenced objects failed: " + each.getMessage()));
        }
    }

    private static void startDaemon(Runnable task) {
        Thread thread = new Thread(task, "garbage-collection");
        thread.setDaemon(true);
        thread.start();
    }

    /** Waits for the last collection. Returns a violation if it has failed, or does not end in that time. */
    Optional<String> finish(Duration patience) {
        return Await.within(patience, failure::isDone)
                ? failure.join()
                : Optional.of(
                        "a collection of unreferenced objects still ran " + patience.toSeconds() + " s after the load");
    }

    int completed() {
        return completed.get();
    }
}
