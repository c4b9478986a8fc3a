// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import io.holdfast.statemachine.store.View;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Progress of the kernel at each position of one entry. Nothing is recorded if the entry has work for everything. */
final class EntryProgress {
    private final boolean hasWorkForAll;
    private final Supplier<ProgressSnapshot> current;
    private final LongConsumer asked;
    /** Progress by the number of items, of all entries, that were applied. */
    private final Map<Long, ProgressSnapshot> items = new HashMap<>();

    private @Nullable ProgressSnapshot afterTimers;
    private @Nullable ProgressSnapshot afterEnds;
    private @Nullable ProgressSnapshot beforeItems;
    private @Nullable ProgressSnapshot atEnd;

    /**
     * Creates the progress of an entry.
     *
     * @param hasWorkForAll whether the budget suffices for all work that a world can have
     * @param current returns the progress at the position that the kernel has reached
     * @param asked called with the number of applied items at each position
     */
    EntryProgress(boolean hasWorkForAll, Supplier<ProgressSnapshot> current, LongConsumer asked) {
        this.hasWorkForAll = hasWorkForAll;
        this.current = current;
        this.asked = asked;
    }

    boolean hasWorkForAll() {
        return hasWorkForAll;
    }

    /** Called when the kernel has fired timers, and continues to end sessions. */
    void timersFired() {
        afterTimers = afterTimers == null ? note() : afterTimers;
    }

    /** Called when the kernel has continued to end sessions, and serves waiters. */
    void endsDone() {
        afterEnds = afterEnds == null ? note() : afterEnds;
        afterTimers = afterTimers == null ? afterEnds : afterTimers;
    }

    /** Called when that number of items is applied. Phases that the entry has skipped share this snapshot. */
    void applied(long count) {
        ProgressSnapshot now = items.computeIfAbsent(count, _ -> note());
        beforeItems = beforeItems == null ? now : beforeItems;
        afterEnds = afterEnds == null ? now : afterEnds;
        afterTimers = afterTimers == null ? now : afterTimers;
    }

    void end(View after) {
        atEnd = hasWorkForAll ? null : new ProgressSnapshot(() -> after);
    }

    private @Nullable ProgressSnapshot note() {
        return hasWorkForAll ? null : current.get();
    }

    @Nullable
    ProgressSnapshot afterTimers() {
        return afterTimers;
    }

    @Nullable
    ProgressSnapshot afterEnds() {
        return afterEnds;
    }

    @Nullable
    ProgressSnapshot beforeItems() {
        return beforeItems;
    }

    @Nullable
    ProgressSnapshot afterItem(long count) {
        return items.get(count);
    }

    @Nullable
    ProgressSnapshot atEnd() {
        return atEnd;
    }

    /** Checks the answers that were given at that number of applied items. */
    void asked(long count) {
        asked.accept(count);
    }
}
