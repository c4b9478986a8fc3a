// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.dict;

import io.holdfast.client.dict.CacheOptions;
import io.holdfast.client.errors.ClusterUnavailableException;
import io.holdfast.client.errors.CompactedException;
import io.holdfast.client.errors.ResourceExhaustedException;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.internal.watch.PushedWatch;
import io.holdfast.client.internal.watch.ReceivedBatch;
import io.holdfast.client.internal.watch.WatchSpec;
import io.holdfast.client.internal.watch.Watches;
import io.holdfast.client.watch.Baseline;
import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.WatchEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the state of a cache up to date: it reads the dict, watches it, and reads it again after a compaction. */
final class CacheUpdater<K, V> implements PushedWatch.Sink {
    private static final Logger LOG = LoggerFactory.getLogger(CacheUpdater.class);
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** Number of times that the first load reads the dict, if the history ends after each read. */
    private static final int FIRST_LOADS = 3;

    final CacheState<K, V> state;
    private final DictSnapshot<K, V> dict;
    private final ObjectRef object;
    private final WatchSpec spec;
    private final Watches watches;
    private final OwnWrites ownWrites;

    /** Estimate of the last {@link System#nanoTime} at which the dict had no change that the cache lacks. */
    private final AtomicLong currentAt = new AtomicLong(System.nanoTime());

    private volatile @Nullable PushedWatch watch;

    CacheUpdater(DictSnapshot<K, V> dict, CacheOptions options, @Nullable Comparator<CachedEntry<K, V>> order) {
        this.dict = dict;
        this.object = dict.requests().object();
        this.spec = WatchSpec.of(object).withProgress();
        this.watches = Watches.of(dict.executor());
        this.ownWrites = OwnWrites.of(dict.executor());
        this.state = new CacheState<>(object, options, this::requestProgress, order);
    }

    /** Loads the cache, and starts its watch. */
    void start() {
        ownWrites.add(object, state); // first, so that each write is either in the state that is read, or recorded
        try {
            loadFirst();
        } catch (RuntimeException | Error e) {
            end(CacheState.reasonOf(e), false);
            throw e;
        }
    }

    private void loadFirst() {
        for (int loads = 1; loads < FIRST_LOADS; loads++) {
            try {
                load();
                return;
            } catch (CompactedException e) {
                LOG.debug("cache not loaded; trying again dict={}", object, e);
            }
        }
        load();
    }

    private void load() {
        long begun = System.nanoTime();
        Baseline<List<CachedEntry<K, V>>> read = dict.baseline(this::entriesOf);
        state.advance(read.revision(), entries -> entries.replace(read.state(), read.revision()));
        wasCurrentAt(begun);
        PushedWatch unused = watches.push(spec.startingAfter(read.revision()), this);
    }

    private List<CachedEntry<K, V>> entriesOf(Iterator<MapEntry> encoded) {
        List<CachedEntry<K, V>> entries = new ArrayList<>();
        long bytes = 0;
        while (encoded.hasNext()) {
            MapEntry next = encoded.next();
            CachedEntry<K, V> entry = new CachedEntry<>(next.getKey(), next.getValue(), dict.codec());
            bytes += entry.bytes();
            state.requireFits(bytes);
            entries.add(entry);
        }
        return entries;
    }

    @Override
    public void begun(PushedWatch started) {
        watch = started;
        if (state.hasEnded()) { // checked after the field was set, so that either this method or end() closes it
            started.close();
        } else if (state.lastWrite() > state.revision()) {
            started.requestProgress(state.lastWrite());
        }
    }

    @Override
    public void accept(ReceivedBatch batch) {
        if (batch.events().isEmpty()) {
            state.progress(batch.revision());
        } else {
            apply(batch);
        }
        batch.currentAt().ifPresent(this::wasCurrentAt);
    }

    private void apply(ReceivedBatch batch) {
        // Keys are decoded before the lock is taken, because a codec may be slow.
        List<CachedEntry<K, V>> written = new ArrayList<>();
        for (WatchEvent event : batch.events()) {
            if (event.hasDeleted()) {
                return; // the end of the watch follows. Reads must not pass this revision before it
            }
            if (event.hasPut()) {
                written.add(new CachedEntry<>(
                        event.getPut().getKey(), event.getPut().getValue(), dict.codec()));
            }
        }
        state.advance(batch.revision(), entries -> {
            List<CachedChange<K, V>> changes = new ArrayList<>();
            Iterator<CachedEntry<K, V>> next = written.iterator();
            for (WatchEvent event : batch.events()) {
                if (event.hasPut()) {
                    entries.put(next.next(), event.getRevision(), changes);
                } else if (event.hasRemoved()) {
                    entries.remove(event, changes);
                } else if (event.hasCleared()) {
                    entries.clear(event.getRevision(), changes);
                }
            }
            return changes;
        });
    }

    @Override
    public void ended(Throwable error, boolean isDeletion) {
        if (error instanceof CompactedException) {
            LOG.info("cache is too far behind; reading the dict again dict={}", object);
            reload();
        } else {
            end(CacheState.reasonOf(error), true);
        }
    }

    private void reload() {
        try {
            if (!state.hasEnded()) {
                load();
            }
        } catch (RuntimeException | Error e) {
            if (isTemporary(e)) {
                LOG.debug("cache not reloaded; trying again dict={}", object, e);
                watches.later(this::reload, RETRY_NANOS);
            } else {
                end(CacheState.reasonOf(e), true);
            }
        }
    }

    private static boolean isTemporary(Throwable error) {
        return error instanceof CompactedException
                || error instanceof ClusterUnavailableException
                || (error instanceof ResourceExhaustedException exhausted
                        && !exhausted.bound().equals(CacheState.BOUND));
    }

    private void requestProgress(long revision) {
        PushedWatch current = watch;
        if (current != null) {
            current.requestProgress(revision);
        }
    }

    void wasCurrentAt(long nanoTime) {
        currentAt.accumulateAndGet(nanoTime, (known, other) -> other - known > 0 ? other : known);
    }

    Duration age() {
        long at = currentAt.get();
        return Duration.ofNanos(System.nanoTime() - at);
    }

    /** Ends the cache; see {@link CacheState#end}. */
    void end(Supplier<RuntimeException> reason, boolean notifies) {
        state.end(reason, notifies);
        ownWrites.remove(object, state);
        PushedWatch current = watch;
        if (current != null) {
            current.close();
        }
    }
}
