// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Query;
import io.holdfast.statemachine.access.Caller;
import io.holdfast.statemachine.access.Policy;
import io.holdfast.statemachine.core.ApplyListener;
import io.holdfast.statemachine.core.ApplyResult;
import io.holdfast.statemachine.core.EntryApplier;
import io.holdfast.statemachine.core.QueryRefusals;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.core.Timers;
import io.holdfast.statemachine.history.HistoryState;
import io.holdfast.statemachine.log.LogEntry;
import io.holdfast.statemachine.rows.MetaRow;
import io.holdfast.statemachine.store.SnapshotView;
import io.holdfast.statemachine.store.Store;
import io.holdfast.statemachine.store.StoreReader;
import io.holdfast.statemachine.store.View;

/**
 * State machine of all shared objects, over a store. It applies the entries of the log, one after the other, and
 * answers queries.
 *
 * <p>One thread applies entries and calls {@link #answer}. Any thread may call {@link #earliestTimer()}, {@link
 * #answerStale} and {@link #openCursor}, and use cursors.
 *
 * <p>If a method throws a {@link io.holdfast.statemachine.store.StoreException}, the kernel is unusable and the node
 * must stop.
 */
public final class Kernel implements AutoCloseable {
    private final Store store;
    private final EntryApplier applier;
    private final QueryHandler queries;
    private final StateCursors cursors = new StateCursors();

    /** Continues from the state in the store. */
    public Kernel(Store store) {
        this.store = store;
        this.applier = new EntryApplier(store, Kinds.ALL);
        this.queries = new QueryHandler(Kinds.ALL, applier::policy);
    }

    /** Returns the index of the last applied entry; 0 if there is none. */
    public long appliedIndex() {
        return applier.meta().getAppliedIndex();
    }

    /** Returns the log time, in nanoseconds. */
    public long logTime() {
        return applier.meta().getLogTime();
    }

    /** Returns the last revision. */
    public long revision() {
        return applier.meta().getRevision();
    }

    /** Returns the cluster version. */
    public int version() {
        return ClusterVersions.of(applier.meta().getVersion());
    }

    /** Returns the current access rules. Any thread may call this method. */
    public Policy policy() {
        return applier.policy();
    }

    /** Returns the feeds and the bounds of the history after the last entry. Any thread may call this method. */
    public HistoryState history() {
        return applier.history();
    }

    /** Returns the number of open sessions. */
    public long sessionCount() {
        return applier.meta().getSessions();
    }

    /**
     * Returns a lower bound of the next deadline, in log time; {@link Timers#NEVER} if no timer is armed. While work is
     * left for later entries, the bound has passed already: the leader must append further entries, if only empty ones.
     */
    public long earliestTimer() {
        return applier.earliestTimer();
    }

    /** Returns the committed rows, for the thread that applies. */
    public View view() {
        return applier.view();
    }

    /**
     * Applies an entry, as far as its budget of work allows. Later entries continue what is left.
     *
     * @param listener is called at each position of the entry, with whichever entry the items before it are applied
     */
    public ApplyResult apply(long index, long term, LogEntry entry, ApplyListener listener) {
        return applier.apply(index, term, entry, listener);
    }

    /** Answers a query from the state of the context, if the caller has the right. */
    public Answer answer(ReadContext context, Query query, Caller caller) {
        return applier.readFor(caller.user(), () -> queries.answer(context, query, caller));
    }

    /** Answers a query from the state of some committed entry, which may not be the last. */
    public SnapshotAnswer answerStale(Query query, Caller caller) {
        try (StateCursor cursor = openCursor()) {
            Answer answer = query.getCursor() != 0 ? QueryRefusals.cursorLost().build() : cursor.answer(query, caller);
            return new SnapshotAnswer(answer, cursor.appliedIndex());
        }
    }

    /** Opens a cursor on the current state, between two entries. It can be read while further entries are applied. */
    public StateCursor openCursor() {
        StoreReader snapshot = store.snapshot();
        View view = new SnapshotView(snapshot);
        return cursors.add(new StateCursor(snapshot, () -> view, EntryApplier.meta(view), queries, cursors::remove));
    }

    /**
     * Opens a cursor on the state within the current entry. Only {@link ApplyListener#onPosition} may call this method.
     * The caller closes the cursor.
     */
    public StateCursor openCursorAt(ReadContext position) {
        StoreReader snapshot = store.snapshot();
        MetaRow meta = applier.meta().toBuilder()
                .setLogTime(position.now())
                .setRevision(position.revision())
                .build();
        return cursors.add(new StateCursor(snapshot, applier.copyRows(snapshot), meta, queries, cursors::remove));
    }

    /**
     * Returns a count of units of work. Within {@link ApplyListener#onPosition}, the difference of two counts is the
     * work of the queries between them.
     */
    public long work() {
        return applier.work();
    }

    /** Waits for the answers that cursors are reading, and closes all cursors. Then the store may be closed. */
    @Override
    public void close() {
        cursors.close();
    }
}
