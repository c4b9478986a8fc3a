// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine;

import io.holdfast.statemachine.core.ApplyListener;
import io.holdfast.statemachine.core.EntryApplier;
import io.holdfast.statemachine.log.ExpireSessions;
import io.holdfast.statemachine.log.LogEntry;
import io.holdfast.statemachine.log.LogItem;
import io.holdfast.statemachine.rows.MetaRow;
import io.holdfast.statemachine.store.Position;
import io.holdfast.statemachine.store.Rows;
import io.holdfast.statemachine.store.Store;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;

/** Converts the state of one cluster into the first state of a new cluster. */
public final class RestoredState {
    /** Term of the conversion. It precedes all terms of the new cluster. */
    private static final long TERM = 0;

    /** Empty entry. It names a budget, because an entry without one has the rules of the first release. */
    private static final LogEntry PULSE = LogEntry.newBuilder().setWork(50_000).build();

    private RestoredState() {}

    /**
     * Finishes the work of committed entries, moves the revision ahead, and lets all sessions expire. Log time does
     * not advance. No other kernel may use the store meanwhile.
     *
     * @param revision number above all revisions that the old cluster has reached, also after this state
     * @return the position of the new state
     * @throws IllegalArgumentException if the state has already reached the revision
     */
    public static Position prepare(Store store, long revision) {
        try (Kernel kernel = new Kernel(store)) {
            finish(kernel, PULSE);
        }
        advance(new Rows(store), revision);
        try (Kernel kernel = new Kernel(store)) {
            finish(kernel, expiryOfAll(kernel.view()));
            return new Position(TERM, kernel.appliedIndex());
        }
    }

    private static void advance(Rows rows, long revision) {
        MetaRow meta = EntryApplier.meta(rows);
        if (revision <= meta.getRevision()) {
            throw new IllegalArgumentException(
                    "the state has revision " + meta.getRevision() + ", which is not below " + revision);
        }
        rows.update(
                Tables.META,
                Tables.META.key(),
                meta.toBuilder().setRevision(revision).build());
        rows.commit();
    }

    /**
     * Returns an entry with the least budget. It marks all sessions as ending before any of them releases something,
     * so no lock or item passes from one old session to another.
     */
    private static LogEntry expiryOfAll(View view) {
        ExpireSessions.Builder expire = ExpireSessions.newBuilder().setTerm(TERM);
        view.scan(Tables.SESSIONS, Tables.SESSIONS.key(), Integer.MAX_VALUE)
                .forEach(row -> expire.addSessions(row.key().number(0)));
        return LogEntry.newBuilder()
                .setWork(1)
                .addItems(LogItem.newBuilder().setExpire(expire))
                .build();
    }

    /** Applies the entry, and then empty entries until no work is left. */
    private static void finish(Kernel kernel, LogEntry first) {
        LogEntry entry = first;
        while (kernel.apply(kernel.appliedIndex() + 1, TERM, entry, ApplyListener.NONE)
                .isUnfinished()) {
            entry = PULSE;
        }
    }
}
