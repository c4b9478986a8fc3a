// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.dict;

import io.holdfast.client.dict.CacheOptions;
import io.holdfast.client.errors.PermissionDeniedException;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.internal.watch.ReceivedBatch;
import io.holdfast.client.internal.watch.StateFollower;
import io.holdfast.client.watch.Baseline;
import io.holdfast.protocol.v1.MapEntry;
import io.holdfast.protocol.v1.WatchEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Applies the baselines and the events of a dict to the state of its cache. */
final class CacheUpdater<K, V> implements StateFollower.Copy {
    final StateFollower follower;
    final CacheState<K, V> state;
    private final DictSnapshot<K, V> dict;
    private final ObjectRef object;
    private final OwnWrites ownWrites;

    /** Estimate of the last {@link System#nanoTime} at which the dict had no change that the cache lacks. */
    private final AtomicLong currentAt = new AtomicLong(System.nanoTime());

    CacheUpdater(DictSnapshot<K, V> dict, CacheOptions options, @Nullable Comparator<CachedEntry<K, V>> order) {
        this.dict = dict;
        this.object = dict.requests().object();
        this.follower = new StateFollower(dict.executor(), object, "cache", this);
        this.ownWrites = OwnWrites.of(dict.executor());
        this.state = new CacheState<>(object, options, follower, order);
    }

    /** Loads the cache, and starts its watch. */
    void start() {
        ownWrites.add(object, state); // first, so that each write is either in the state that is read, or recorded
        try {
            follower.start();
        } catch (RuntimeException | Error e) {
            end(CacheState.reasonOf(e), false);
            throw e;
        }
    }

    @Override
    public long load() {
        long begun = System.nanoTime();
        Baseline<List<CachedEntry<K, V>>> read = dict.baseline(this::entriesOf);
        try {
            state.advance(read.revision(), entries -> entries.replace(read.state(), read.revision()));
        } catch (RuntimeException | Error e) { // it has ended the state
            follower.lifecycle().end(e);
            throw e;
        }
        wasCurrentAt(begun);
        return read.revision();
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
    public void apply(ReceivedBatch batch) {
        if (batch.events().isEmpty()) {
            state.progress(batch.revision());
        } else {
            applyEvents(batch);
        }
        batch.currentAt().ifPresent(this::wasCurrentAt);
    }

    private void applyEvents(ReceivedBatch batch) {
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
    public void denied(PermissionDeniedException cause) {
        state.deny(cause);
    }

    @Override
    public void ended(Throwable cause) {
        end(CacheState.reasonOf(cause), true);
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
        follower.close();
        state.end(reason, notifies);
        ownWrites.remove(object, state);
    }
}
