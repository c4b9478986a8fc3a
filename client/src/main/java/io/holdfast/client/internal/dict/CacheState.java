// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.dict;

import io.holdfast.client.dict.CacheListener;
import io.holdfast.client.dict.CacheOptions;
import io.holdfast.client.dict.EntryChange;
import io.holdfast.client.errors.ClusterUnavailableException;
import io.holdfast.client.errors.PermissionDeniedException;
import io.holdfast.client.errors.ResourceExhaustedException;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.internal.concurrent.Timeouts;
import io.holdfast.client.internal.lifecycle.Causes;
import io.holdfast.client.internal.watch.StateFollower;
import io.holdfast.client.lifecycle.Lifecycle;
import io.holdfast.client.watch.Baseline;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The state of a cache, and the rules for when it may be read.
 *
 * <p>Changes are made under a lock. The usual read takes none: as with a sequence lock, it reads {@link #readable}
 * before and after its look-up. If that has changed, or is below a write of this client, it reads again under the lock.
 * This class is thread-safe.
 */
final class CacheState<K, V> {
    /** Time after which a waiting read checks again whether the cluster is available. */
    private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private static final long UNREADABLE = -1;

    private final ObjectRef object;
    private final CacheOptions options;
    private final StateFollower follower;
    private final @Nullable Comparator<CachedEntry<K, V>> order;
    private final CacheEntries<K, V> entries = new CacheEntries<>();
    private final List<CacheNotifier<K, V>> notifiers = new CopyOnWriteArrayList<>();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition advanced = lock.newCondition();

    /** Revision of the last write of this client. */
    private final AtomicLong written = new AtomicLong();

    /** Revision of its last write that may have changed the dict. In an outage, reads wait only for this one. */
    private final AtomicLong changed = new AtomicLong();

    /** The revision, or {@link #UNREADABLE} during a change, without the right, and after the end. */
    private volatile long readable = UNREADABLE;

    private volatile long revision;
    private volatile boolean isEmpty;
    private volatile @Nullable Supplier<RuntimeException> end;
    private @Nullable CacheView<K, V> view;
    private @Nullable PermissionDeniedException denial;

    /**
     * Creates the state of a cache that is not loaded yet.
     *
     * @param order the order of the views; null for insertion order
     */
    CacheState(
            ObjectRef object,
            CacheOptions options,
            StateFollower follower,
            @Nullable Comparator<CachedEntry<K, V>> order) {
        this.object = object;
        this.options = options;
        this.follower = follower;
        this.order = order;
    }

    // ---- reads --------------------------------------------------------------------------------------

    /** Returns a stamp for {@link #isValid}, before a look-up with {@link #peek}. */
    long stamp() {
        return readable;
    }

    /** Returns the entry of a decoded key without a lock. The result counts only if the stamp is valid after it. */
    @Nullable
    CachedEntry<K, V> peek(Object key) {
        return entries.byKey.get(key);
    }

    boolean isValid(long stamp) {
        return stamp >= written.get() && stamp == readable;
    }

    /** Reads a state that includes the writes of this client. */
    <T extends @Nullable Object> T read(Function<CacheEntries<K, V>, T> reader) {
        return read(changed.get(), written.get(), reader);
    }

    /** Reads a state that includes a revision, and waits for it if necessary. */
    <T extends @Nullable Object> T readAfter(long wanted, Function<CacheEntries<K, V>, T> reader) {
        return read(wanted, wanted, reader);
    }

    private <T extends @Nullable Object> T read(long wanted, long preferred, Function<CacheEntries<K, V>, T> reader) {
        if (revision < preferred) {
            follower.requestProgress(preferred); // a write may have caused no event
        }
        lock.lock();
        try {
            await(wanted, preferred);
            return reader.apply(entries);
        } finally {
            lock.unlock();
        }
    }

    private boolean isBehind(long wanted, long preferred) {
        return revision < wanted
                || (revision < preferred && follower.lifecycle().state() == Lifecycle.State.ACTIVE);
    }

    private void await(long wanted, long preferred) {
        long left = Timeouts.nanos(options.timeout());
        boolean interrupted = false;
        while (end == null && denial == null && isBehind(wanted, preferred) && left > 0) {
            long begun = System.nanoTime();
            try {
                var _ = advanced.awaitNanos(Math.min(left, CHECK_NANOS));
            } catch (InterruptedException e) {
                interrupted = true;
            }
            left -= System.nanoTime() - begun;
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        requireRunning();
        if (denial != null) {
            throw denial;
        }
        if (revision < wanted) {
            throw new ClusterUnavailableException("The cache of " + object + " has not reached the revision " + wanted
                    + " within " + Timeouts.words(Timeouts.nanos(options.timeout())) + "; it is at " + revision
                    + ". The cache continues. Try again, or check that the nodes run (bin/holdfast status).");
        }
    }

    void requireRunning() {
        Supplier<RuntimeException> reason = end;
        if (reason != null) {
            throw reason.get();
        }
    }

    /** Returns all entries of a state that includes the writes of this client. */
    Baseline<CacheView<K, V>> view() {
        return read(_ -> new Baseline<>(currentView(), revision));
    }

    private CacheView<K, V> currentView() {
        if (view == null) {
            List<CachedEntry<K, V>> all = new ArrayList<>(entries.all());
            if (order != null) {
                all.sort(order);
            }
            view = new CacheView<>(all);
        }
        return view;
    }

    long revision() {
        return revision;
    }

    boolean hasEnded() {
        return end != null;
    }

    // ---- changes ------------------------------------------------------------------------------------

    /** Records a write of this client that later reads must see. Does not block. */
    void written(long at, boolean mayHaveChanged) {
        written.accumulateAndGet(at, Math::max);
        if (mayHaveChanged) {
            changed.accumulateAndGet(at, Math::max);
        }
    }

    /** Asks for a revision before a read needs it, because an outage may come first. Does not block. */
    void catchUp(long wanted) {
        follower.requestProgress(wanted);
    }

    /** Returns whether the cache has all changes of this client, and no entry. Does not block. */
    boolean isKnownEmpty() {
        long stamp = readable;
        return stamp >= changed.get() && isEmpty && stamp == readable;
    }

    /** Lets reads throw until the next {@link #advance}. The entries stay, so that listeners get the differences. */
    void deny(PermissionDeniedException cause) {
        lock.lock();
        try {
            denial = cause;
            readable = UNREADABLE;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Moves to the state of a revision. Does nothing after the end. After an exception the state stays unreadable, and
     * the cache ends with it.
     *
     * @param change changes the entries, and returns what it has changed
     */
    void advance(long to, Function<CacheEntries<K, V>, List<CachedChange<K, V>>> change) {
        List<CachedChange<K, V>> changes;
        lock.lock();
        try {
            if (end != null) {
                return;
            }
            changes = changeEntries(change);
            denial = null;
            isEmpty = entries.all().isEmpty();
            if (!changes.isEmpty()) {
                notifiers.forEach(notifier -> notifier.add(changes));
            }
            revision = to;
            readable = to;
            advanced.signalAll();
        } finally {
            lock.unlock();
        }
        if (!changes.isEmpty()) {
            notifiers.forEach(CacheNotifier::signal);
        }
    }

    private List<CachedChange<K, V>> changeEntries(Function<CacheEntries<K, V>, List<CachedChange<K, V>>> change) {
        readable = UNREADABLE;
        view = null;
        try {
            List<CachedChange<K, V>> changes = change.apply(entries);
            requireFits(entries.bytes());
            return changes;
        } catch (RuntimeException | Error e) {
            endNow(reasonOf(e)); // before the lock is released, so that no read sees a part of a batch
            throw e;
        }
    }

    /** Moves to a later revision with the same entries. */
    void progress(long to) {
        lock.lock();
        try {
            if (end == null) {
                revision = to;
                readable = to;
                advanced.signalAll();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Throws an exception if a cache of this size is too large. */
    void requireFits(long bytes) {
        if (bytes > options.maxBytes()) {
            throw new ResourceExhaustedException(
                    "The dict " + object + " needs more than the " + options.maxBytes() + " bytes of its cache. "
                            + "Increase maxBytes of the CacheOptions, or watch a part of the dict with changes().",
                    Causes.CACHE_BOUND);
        }
    }

    /**
     * Ends the cache and releases its entries. The first reason counts.
     *
     * @param notifies whether the listeners get the remaining changes and the error, or nothing more
     */
    void end(Supplier<RuntimeException> reason, boolean notifies) {
        List<CacheNotifier<K, V>> ended;
        lock.lock();
        try {
            Supplier<RuntimeException> first = endNow(reason);
            ended = List.copyOf(notifiers);
            ended.forEach(notifies ? notifier -> notifier.end(first) : CacheNotifier::cancel);
        } finally {
            lock.unlock();
        }
        ended.forEach(CacheNotifier::signal);
    }

    /** Returns the exception that reads throw after an error. */
    static Supplier<RuntimeException> reasonOf(Throwable error) {
        return () -> error instanceof RuntimeException known
                ? known
                : new IllegalStateException("The cache has failed: " + error + ". Create a new one.", error);
    }

    private Supplier<RuntimeException> endNow(Supplier<RuntimeException> reason) {
        Supplier<RuntimeException> first = end == null ? reason : end;
        end = first;
        readable = UNREADABLE;
        view = null;
        entries.clear();
        advanced.signalAll();
        return first;
    }

    // ---- listeners ----------------------------------------------------------------------------------

    void addListener(CacheListener<K, V> listener, Executor threads) {
        CacheNotifier<K, V> notifier = new CacheNotifier<>(listener, threads);
        boolean _ = readAfter(0, all -> {
            notifier.add(currentView().entries.stream()
                    .map(entry -> new CachedChange<K, V>(null, entry, EntryChange.Cause.INITIAL, revision))
                    .toList());
            return notifiers.add(notifier);
        });
        notifier.signal();
    }

    void removeListener(CacheListener<K, V> listener) {
        lock.lock();
        try {
            for (CacheNotifier<K, V> notifier : List.copyOf(notifiers)) {
                if (notifier.listener.equals(listener)) {
                    notifiers.remove(notifier);
                    notifier.cancel();
                }
            }
        } finally {
            lock.unlock();
        }
    }
}
