// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.watch;

import io.holdfast.client.errors.CompactedException;
import io.holdfast.client.errors.PermissionDeniedException;
import io.holdfast.client.internal.command.CommandExecutor;
import io.holdfast.client.internal.command.ObjectRef;
import io.holdfast.client.internal.lifecycle.Healing;
import io.holdfast.client.watch.WatchHandle;
import io.holdfast.client.watch.WatchPosition;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a copy of an object's state current: it reads the state, watches it, and reads it again if the watch ends for a
 * cause that can pass. This class is thread-safe.
 */
public final class StateFollower implements WatchHandle, PushedWatch.Sink {
    /** Number of times that the start reads the state, if the history ends after each read. */
    private static final int FIRST_LOADS = 3;

    private final Watches watches;
    private final WatchSpec spec;
    private final Copy copy;
    private final Healing healing;
    private final AtomicLong wantedProgress = new AtomicLong();
    private volatile @Nullable PushedWatch watch;
    private volatile long revision;

    /** The copy. Only {@link #ended} can overlap with another call. */
    public interface Copy {
        /** Reads a baseline, replaces the state, and returns its revision. May block. */
        long load();

        /** Applies a batch, which may be empty. May block. */
        void apply(ReceivedBatch batch);

        /** Handles the loss of the right to read, which lasts until the next successful {@link #load}. */
        default void denied(PermissionDeniedException cause) {}

        /** Handles a final failure. Must not block. */
        void ended(Throwable cause);
    }

    /** @param role names the copy in the log */
    public StateFollower(CommandExecutor executor, ObjectRef object, String role, Copy copy) {
        this.watches = Watches.of(executor);
        this.spec = WatchSpec.of(object).withProgress();
        this.copy = copy;
        this.healing = new Healing(executor.client(), role + " of " + spec, this::stop);
    }

    /** Loads the copy in the calling thread, and starts its watch. After an exception, nothing runs. */
    public void start() {
        for (int loads = 1; ; loads++) {
            try {
                load();
                healing.begin();
                return;
            } catch (CompactedException e) {
                if (loads == FIRST_LOADS) {
                    throw e;
                }
            }
        }
    }

    private void load() {
        try {
            long loaded = copy.load();
            if (!healing.hasEnded()) {
                revision = loaded;
                var _ = watches.push(spec.startingAfter(loaded), this);
            }
        } catch (PermissionDeniedException e) {
            copy.denied(e);
            throw e;
        }
    }

    @Override
    public void begun(PushedWatch started) {
        watch = started;
        healing.dependOn(started.lifecycle());
        if (healing.hasEnded()) { // checked after the field was set, so that either this method or close() closes it
            started.close();
        } else if (wantedProgress.get() > revision) {
            started.requestProgress(wantedProgress.get());
        }
    }

    @Override
    public void accept(ReceivedBatch batch) {
        healing.working();
        try {
            copy.apply(batch);
            revision = batch.revision();
        } catch (Throwable e) { // a fault of the copy or of its listener, whatever its type
            healing.end(e);
        }
    }

    @Override
    public void ended(Throwable error, boolean isDeletion) {
        if (error instanceof PermissionDeniedException denied) {
            copy.denied(denied);
        }
        healing.failed(error, this::load);
    }

    /** Asks this watch and later ones for progress up to a revision. Does not block. */
    public void requestProgress(long wanted) {
        wantedProgress.accumulateAndGet(wanted, Math::max);
        PushedWatch current = watch;
        if (current != null) {
            current.requestProgress(wanted);
        }
    }

    private void stop(Throwable cause) {
        close();
        copy.ended(cause);
    }

    @Override
    public long revision() {
        return revision;
    }

    @Override
    public WatchPosition position() {
        return watches.position(revision);
    }

    @Override
    public Healing lifecycle() {
        return healing;
    }

    @Override
    public void close() {
        healing.close();
        PushedWatch current = watch;
        if (current != null) {
            current.close();
        }
    }
}
