// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine;

import com.google.protobuf.MessageLite;
import io.holdfast.protocol.ClusterVersions;
import io.holdfast.statemachine.core.ApplyListener;
import io.holdfast.statemachine.core.EntryApplier;
import io.holdfast.statemachine.log.ExpireSessions;
import io.holdfast.statemachine.log.LogEntry;
import io.holdfast.statemachine.log.LogItem;
import io.holdfast.statemachine.rows.HistoryHeadRow;
import io.holdfast.statemachine.rows.MetaRow;
import io.holdfast.statemachine.rows.QueueRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Position;
import io.holdfast.statemachine.store.Rows;
import io.holdfast.statemachine.store.Store;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.List;

/** Converts the state of one cluster into the first state of a new cluster. */
public final class RestoredState {
    /** Term of the conversion. It precedes all terms of the new cluster. */
    private static final long TERM = 0;

    /** Empty entry. It names a budget, because an entry without one has the rules of the first release. */
    private static final LogEntry PULSE = LogEntry.newBuilder().setWork(50_000).build();

    /** Rows that are changed with one write. */
    private static final int CHUNK_ROWS = 1_000;

    private RestoredState() {}

    /**
     * Finishes the work of committed entries, moves the revision, the ids of new items and the index ahead, ends all
     * feeds, and lets all sessions expire. Log time does not advance. No other kernel may use the store meanwhile.
     *
     * @param revision number above all revisions, item ids and indexes that the old cluster has reached, also after
     *     this state
     * @param version cluster version to which an older state rises, so that its rules apply to the first client
     * @return the position of the new state
     * @throws IllegalArgumentException if the state has already reached the revision
     */
    public static Position prepare(Store store, long revision, int version) {
        try (Kernel kernel = new Kernel(store)) {
            finish(kernel, PULSE);
        }
        advance(new Rows(store), revision);
        dropHistory(store, revision);
        advanceQueues(new Rows(store), revision); // before the sessions end, because that adds dead letters
        try (Kernel kernel = new Kernel(store)) {
            finish(kernel, expiryOfAll(kernel.view()));
            if (version > kernel.version()) {
                finish(kernel, PULSE.toBuilder().setVersion(version).build());
            }
            kernel.apply(Math.max(revision, kernel.appliedIndex() + 1), TERM, PULSE, ApplyListener.NONE);
            return new Position(TERM, kernel.appliedIndex());
        }
    }

    private static void advance(Rows rows, long revision) {
        MetaRow meta = EntryApplier.meta(rows);
        if (revision <= meta.getRevision()) {
            throw new IllegalArgumentException(
                    "the state has revision " + meta.getRevision() + ", which is not below " + revision);
        }
        MetaRow.Builder ahead = meta.toBuilder().setRevision(revision);
        if (meta.getVersion() >= ClusterVersions.UNIQUE_ITEM_IDS) { // otherwise the rise to that version does it
            ahead.setUsedItemId(Math.max(meta.getUsedItemId(), revision));
        }
        rows.update(Tables.META, Tables.META.key(), ahead.build());
        rows.commit();
    }

    /** Removes all feeds and events. Otherwise a watch could continue across the writes that the state lacks. */
    private static void dropHistory(Store store, long revision) {
        Rows rows = new Rows(store);
        rows.setVersion(ClusterVersions.of(EntryApplier.meta(rows).getVersion()));
        if (rows.version() >= ClusterVersions.WATCHES) {
            removeAll(rows, Tables.FEEDS);
            removeAll(rows, Tables.HISTORY);
            removeAll(rows, Tables.HISTORY_ACCOUNTS);
            removeAll(rows, Tables.HISTORY_LINKS);
            HistoryHeadRow empty = HistoryHeadRow.newBuilder()
                    .setFloor(revision)
                    .setEnd(revision)
                    .build();
            rows.upsert(Tables.HISTORY_HEAD, Tables.HISTORY_HEAD.key(), empty);
            rows.commit();
        }
    }

    private static <R extends MessageLite> void removeAll(Rows rows, Table<R> table) {
        Key end = table.key().afterPrefix();
        List<View.Row<R>> some = rows.some(table, table.key(), end, CHUNK_ROWS);
        while (!some.isEmpty()) {
            some.forEach(rows::delete);
            rows.commit();
            some = rows.some(table, some.get(some.size() - 1).key().next(), end, CHUNK_ROWS);
        }
    }

    /** Lets each queue continue above an id. Its items keep theirs. A gap between ids is valid in all versions. */
    private static void advanceQueues(Rows rows, long id) {
        Key end = Tables.QUEUES.key().afterPrefix();
        List<View.Row<QueueRow>> queues = rows.scan(Tables.QUEUES, Tables.QUEUES.key(), end, CHUNK_ROWS);
        while (!queues.isEmpty()) {
            for (View.Row<QueueRow> queue : queues) {
                long last = Math.max(queue.row().getLastOrder(), id);
                rows.upsert(
                        Tables.QUEUES,
                        queue.key(),
                        queue.row().toBuilder().setLastOrder(last).build());
            }
            rows.commit();
            queues =
                    rows.scan(Tables.QUEUES, queues.get(queues.size() - 1).key().next(), end, CHUNK_ROWS);
        }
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
