// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.raft;

import io.holdfast.server.threads.NodeThreads;
import io.holdfast.statemachine.store.StateDigest;
import io.holdfast.statemachine.store.StoreReader;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;

/**
 * Computes hashes of this node's state after entries that request them. It pins the state while the entry is applied.
 * Another thread reads the pinned state, so later entries are not delayed.
 *
 * <p>Each hash reads the whole state, and RocksDB keeps the pinned data until then. So at most {@code
 * limits.state-hashes} hashes are computed at the same time, and as many may wait. One more fails with {@link
 * LimitReachedException}.
 */
public final class StateHashService {
    /** Key of the limit in the configuration. */
    public static final String LIMIT = "limits.state-hashes";

    private static final int KEPT = 16;
    private static final long IDLE_SECONDS = 5;

    private final Lock storeInUse;
    private final int limit;
    private final ThreadPoolExecutor hashing;
    private final AtomicInteger running = new AtomicInteger();
    private final AtomicLong generation = new AtomicLong();
    /** Hashes by the index of the entry that requested each. Guarded by this. */
    private final NavigableMap<Long, CompletableFuture<Digests>> begun = new TreeMap<>();
    /** Waits for hashes of entries that are not applied yet, by the index of the entry. Guarded by this. */
    private final Map<Long, Set<Wait>> waiting = new HashMap<>();

    /**
     * Hashes of one state.
     *
     * @param comparable see {@link StateDigest#comparable}
     */
    public record Digests(StateDigest exact, @Nullable StateDigest comparable) {}

    /**
     * Wait for a hash.
     *
     * @param hash completes with the hash, or fails if no hash will be computed
     */
    public record Wait(StateHashService hashes, long index, CompletableFuture<Digests> hash) implements AutoCloseable {
        /** Ends the wait and removes it from the waits of its entry. */
        @Override
        public void close() {
            hashes.leave(this);
        }
    }

    /**
     * @param storeInUse lock that is held while a hash is computed, so that the store is not closed
     * @param limit maximum number of hashes that are computed at the same time
     */
    StateHashService(Lock storeInUse, int limit) {
        this.storeInUse = storeInUse;
        this.limit = limit;
        this.hashing = NodeThreads.pool(
                "state-hashes", limit, Duration.ofSeconds(IDLE_SECONDS), new ArrayBlockingQueue<>(limit));
    }

    /**
     * Returns a wait for the hash of the state at that index. The caller must close it.
     *
     * @param applied the last entry that this node has applied; the wait fails at once for an index up to this one
     *     without a hash
     */
    public synchronized Wait at(long index, long applied) {
        CompletableFuture<Digests> known = begun.get(index);
        if (known != null) {
            return new Wait(this, index, known);
        }
        if (index <= applied) {
            return new Wait(
                    this,
                    index,
                    CompletableFuture.failedFuture(new IllegalStateException(
                            "this node has no hash of its state at the entry " + index + "; request another hash")));
        }
        CompletableFuture<Digests> hash = new CompletableFuture<>();
        Wait wait = new Wait(this, index, hash);
        waiting.computeIfAbsent(index, i -> new HashSet<>()).add(wait);
        return wait;
    }

    private synchronized void leave(Wait wait) {
        Set<Wait> all = waiting.get(wait.index());
        if (all != null && all.remove(wait) && all.isEmpty()) {
            waiting.remove(wait.index());
        }
    }

    /** Returns the number of hashes that are being computed or that wait. */
    public int running() {
        return running.get();
    }

    /** Returns the number of hashes that may be computed at the same time. */
    public int limit() {
        return limit;
    }

    /**
     * Checks that one more hash can be computed on this node.
     *
     * @throws LimitReachedException if it cannot
     */
    public void requireRoom() {
        if (running() >= 2 * limit) {
            throw full();
        }
    }

    private LimitReachedException full() {
        return new LimitReachedException(
                LIMIT,
                "This node has reached its limit of " + limit + " concurrent hashes of its state (" + LIMIT
                        + "), and as many wait. Try again when they are complete.");
    }

    /** Starts to hash the state after an entry. Closes {@code pinned} after reading it. */
    void begin(long index, StoreReader pinned) {
        CompletableFuture<Digests> result = began(index);
        long asOf = generation.get();
        running.incrementAndGet();
        try {
            hashing.execute(() -> compute(pinned, asOf, result));
        } catch (RejectedExecutionException e) {
            running.decrementAndGet();
            pinned.close();
            result.completeExceptionally(full());
        }
    }

    private synchronized CompletableFuture<Digests> began(long index) {
        CompletableFuture<Digests> result = new CompletableFuture<>();
        begun.put(index, result);
        while (begun.size() > KEPT) {
            begun.pollFirstEntry();
        }
        Set<Wait> all = waiting.remove(index);
        if (all != null) {
            var _ = result.whenComplete((hash, failure) -> all.forEach(wait -> end(wait.hash(), hash, failure)));
        }
        return result;
    }

    private static void end(CompletableFuture<Digests> wait, Digests hash, @Nullable Throwable failure) {
        if (failure == null) {
            wait.complete(hash);
        } else {
            wait.completeExceptionally(failure);
        }
    }

    private void compute(StoreReader pinned, long asOf, CompletableFuture<Digests> result) {
        storeInUse.lock();
        try {
            if (asOf != generation.get()) {
                throw new IllegalStateException("the state was replaced by a snapshot before it was hashed");
            }
            try (pinned) {
                result.complete(new Digests(StateDigest.of(pinned), StateDigest.comparable(pinned)));
            }
        } catch (RuntimeException | Error e) {
            result.completeExceptionally(e);
        } finally {
            storeInUse.unlock();
            running.decrementAndGet();
        }
    }

    /** Fails all hashes, because the store is about to be closed and pinned states cannot be read afterwards. */
    synchronized void failAll() {
        generation.incrementAndGet();
        IllegalStateException replaced = new IllegalStateException("the state was replaced before it was hashed");
        begun.values().forEach(hash -> hash.completeExceptionally(replaced));
        waiting.values().forEach(all -> all.forEach(wait -> wait.hash().completeExceptionally(replaced)));
        begun.clear();
        waiting.clear();
    }
}
