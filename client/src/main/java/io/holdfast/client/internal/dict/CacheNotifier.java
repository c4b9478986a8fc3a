// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.dict;

import io.holdfast.client.dict.CacheListener;
import io.holdfast.client.dict.EntryChange;
import io.holdfast.client.internal.concurrent.Owner;
import io.holdfast.client.internal.concurrent.SerialTask;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes the changes of a cache to one listener.
 *
 * <p>The cache cannot wait for a listener, because the listener may wait for the cache. So changes above a limit are
 * merged by key, and then need at most the memory of two states. This class is thread-safe.
 */
final class CacheNotifier<K, V> {
    private static final Logger LOG = LoggerFactory.getLogger(CacheNotifier.class);
    private static final long MOST_BYTES = 4 << 20;

    /** Changes after which other listeners get the thread. */
    private static final int TURN = 256;

    final CacheListener<K, V> listener;
    private final SerialTask task;
    private final Deque<CachedChange<K, V>> queue = new ArrayDeque<>();

    /** Changes that follow the queue, by the identity of their keys. */
    private final Map<String, CachedChange<K, V>> merged = new LinkedHashMap<>();

    private long mergedRevision;
    private long bytes;
    private boolean hasEnded;
    private @Nullable Supplier<RuntimeException> error;

    CacheNotifier(CacheListener<K, V> listener, Executor threads) {
        this.listener = listener;
        this.task = new SerialTask(threads, this::run);
    }

    /** Adds the changes of a batch. {@link #signal} delivers them. */
    synchronized void add(List<CachedChange<K, V>> changes) {
        if (merged.isEmpty() && bytes < MOST_BYTES) {
            changes.forEach(this::enqueue);
        } else {
            changes.forEach(this::merge);
        }
    }

    private void enqueue(CachedChange<K, V> change) {
        queue.add(change);
        bytes += weight(change);
    }

    /**
     * Returns the size of a change. The initial state does not count, so that a large cache causes no merging by
     * itself.
     */
    private static long weight(CachedChange<?, ?> change) {
        return change.cause() == EntryChange.Cause.INITIAL ? 0 : change.bytes();
    }

    private void merge(CachedChange<K, V> change) {
        String key = change.entry().identity;
        CachedEntry<K, V> before = merged.getOrDefault(key, change).before();
        mergedRevision = change.revision();
        if (before == null && change.after() == null) {
            merged.remove(key);
        } else {
            merged.put(key, new CachedChange<>(before, change.after(), EntryChange.Cause.RELOADED, mergedRevision));
        }
    }

    /** Adds the end of the cache, which follows the changes. */
    synchronized void end(Supplier<RuntimeException> reason) {
        if (!hasEnded) {
            hasEnded = true;
            error = reason;
        }
    }

    /** Drops all that was not delivered. */
    synchronized void cancel() {
        queue.clear();
        merged.clear();
        hasEnded = true;
        error = null;
    }

    /** Starts the delivery. The caller must hold no lock, because a closed client runs the listener in its thread. */
    void signal() {
        task.signal();
    }

    private void run() {
        for (int i = 0; i < TURN; i++) {
            Runnable call = next();
            if (call == null) {
                return;
            }
            try {
                Owner.runApart(call);
            } catch (Throwable e) {
                LOG.warn("listener of a cache failed; it gets the next change", e);
            }
        }
        task.signal();
    }

    private synchronized @Nullable Runnable next() {
        if (queue.isEmpty()) {
            merged.values()
                    .forEach(each ->
                            enqueue(new CachedChange<>(each.before(), each.after(), each.cause(), mergedRevision)));
            merged.clear();
        }
        CachedChange<K, V> change = queue.poll();
        if (change != null) {
            bytes -= weight(change);
            return () -> listener.onChange(change);
        }
        Supplier<RuntimeException> reason = error;
        error = null;
        return reason == null ? null : () -> listener.onError(reason.get());
    }
}
