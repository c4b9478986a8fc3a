// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.statemachine.log.LogEntry;
import io.holdfast.statemachine.rows.MetaRow;
import io.holdfast.statemachine.store.Rows;

/**
 * Limits the work that one log entry may do. Work is counted in units while the entry is applied: {@link Rows} counts
 * every row that is read or changed, and its size. Later entries continue the tasks that an entry has no work left for:
 * due timers ({@link Timers}), ends of sessions and of waits ({@link DeferredWork}), the entry's own items ({@link
 * Backlog}), removal of contents ({@link Sweeps}).
 *
 * <p>Units are the same on every node, as they depend on the rows alone. They are a part of the replicated behaviour:
 * releases that count differently must not apply the same log.
 *
 * <p>Each sort of work has a share, so that it makes progress however much there is of the others. One step with a
 * large value can take more than the whole budget, so a part of each share counts from the work that is done.
 */
final class WorkBudget {
    /**
     * Units of an entry that names none: 10 to 50 ms on two slow cores. To read a cached row takes 0.1 µs, to read a
     * row from a file 10 µs, and a small change 2 µs.
     */
    static final long DEFAULT = 50_000;

    /**
     * Units of an entry of the first release, which had no budget. An entry that is cut takes other revisions than it
     * took then, so only one that could exhaust the heap is cut.
     */
    private static final int FIRST_RELEASE = 2_000_000;

    /** Share of an item or a deferred task that is enough to end a usual session, or to serve several waiters. */
    static final long LEAST_SHARE = 250;

    private final long units;
    private final boolean isOfFirstRelease;
    private final boolean keepsShares;

    /** @param units as the entry names them; 0: the default */
    WorkBudget(int units) {
        this(units, false, true);
    }

    private WorkBudget(int units, boolean isOfFirstRelease, boolean keepsShares) {
        this.isOfFirstRelease = isOfFirstRelease;
        this.keepsShares = keepsShares;
        this.units = units == 0 ? DEFAULT : Integer.toUnsignedLong(units);
    }

    /** Returns the budget of an entry, given the state before it. */
    static WorkBudget of(LogEntry entry, MetaRow before) {
        int version = Math.max(entry.getVersion(), before.getVersion());
        return entry.getWork() == 0 && version == 0
                ? new WorkBudget(FIRST_RELEASE, true, false)
                : new WorkBudget(entry.getWork(), false, version >= ClusterVersions.KEPT_SHARES);
    }

    boolean isOfFirstRelease() {
        return isOfFirstRelease;
    }

    /** Returns the work of a {@link Migration}, which comes in addition to that of the other tasks. */
    long migration() {
        return units / 5;
    }

    /** Returns the total work, in units, up to which timers fire. */
    long timers() {
        return units * 3 / 10;
    }

    /** Returns the further units with which users take turns, if timers are left. */
    long turnsOfTimers() {
        return units / 10;
    }

    /** Returns the total work up to which one sort of deferred tasks continues, if {@code done} units are done. */
    long deferred(long done) {
        return atLeast(units * 6 / 10, done + units / 10);
    }

    private long atLeast(long usual, long kept) {
        return keepsShares ? Math.max(usual, kept) : usual;
    }

    /** Returns the units for the next of several deferred tasks: an equal part of those left, and at most half. */
    static long turn(long unitsLeft, int tasks) {
        return Math.min(unitsLeft / 2, Math.max(LEAST_SHARE, unitsLeft / (tasks + 1)));
    }

    /** Returns the total work up to which items are applied, if {@code done} units are done before them. */
    long items(long done) {
        return atLeast(units, done + units * 3 / 10);
    }

    /**
     * Returns the total work up to which one item serves waiters or ends sessions. Later entries continue these tasks,
     * so that they do not delay the items behind it.
     *
     * @param done the units that are done before the item
     * @param max the total work up to which items are applied
     * @param itemsLeft the number of items that are not applied, including this one
     */
    long item(long done, long max, long itemsLeft) {
        long share = Math.max((max - done) / itemsLeft, Math.max(units / 16, LEAST_SHARE));
        return Math.min(max, done + share);
    }

    /** Returns the total work up to which unreachable rows are removed, if {@code done} units are done before. */
    long removal(long done) {
        return isOfFirstRelease ? done + DEFAULT : Math.max(units, done + units / 5);
    }
}
