// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import io.holdfast.protocol.Limits;
import io.holdfast.statemachine.history.Batch;
import io.holdfast.statemachine.history.HistoryReader;
import io.holdfast.statemachine.history.HistoryState;
import io.holdfast.statemachine.rows.HistoryHeadRow;
import io.holdfast.statemachine.rows.HistoryRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Rows;
import io.holdfast.statemachine.store.Tables;
import java.util.List;

/**
 * Appends the batches of each entry to HISTORY, and removes the oldest rows. Each row names the key of the next one, so
 * neither needs a scan, which would make the store write its buffer.
 */
final class History {
    /** Bytes after which a row takes no further batch. A reader parses a whole row to find its position. */
    private static final int ROW_BYTES = 64 << 10;
    /** Bytes that a row counts in addition to its batches. They bound the number of rows, and so the work to trim. */
    private static final int ROW_OVERHEAD = 128;

    private final EntryContext context;

    /** Copy of HISTORY_HEAD, so that an entry without events reads no row. */
    private HistoryHeadRow head = HistoryHeadRow.getDefaultInstance();

    History(EntryContext context) {
        this.context = context;
        context.rows().neverCache(Tables.HISTORY); // a row is read once, minutes later
    }

    /** Continues from the state in the store. */
    void load() {
        head = HistoryReader.head(context.rows());
    }

    HistoryState state(long revision, Feeds feeds) {
        return new HistoryState(revision, feeds.since(), head.getFloor(), head.getBytes());
    }

    /** Writes the batches of the entry, and trims the history. No step of the entry may follow. */
    void update() {
        List<Batch> batches = context.result().batches();
        if (batches.isEmpty() && !mayTrim(head.getBytes(), head.getTrimAt())) {
            return;
        }
        HistoryHeadRow.Builder next = head.toBuilder();
        append(batches, next);
        trim(next, next.getBytes() - head.getBytes());
        head = next.build();
        context.rows().upsert(Tables.HISTORY_HEAD, Tables.HISTORY_HEAD.key(), head);
    }

    private void append(List<Batch> batches, HistoryHeadRow.Builder next) {
        Rows rows = context.rows();
        long work = rows.work();
        for (int i = 0; i < batches.size(); ) {
            HistoryRow.Builder builder = HistoryRow.newBuilder().setTime(context.now());
            for (long bytes = 0; i < batches.size() && bytes < ROW_BYTES; i++) {
                Batch batch = batches.get(i);
                builder.addBatches(batch.encoded()).setRevision(batch.revision());
                bytes += batch.encoded().size();
            }
            HistoryRow row = builder.build();
            rows.insertUnread(Tables.HISTORY, Tables.HISTORY.key(next.getEnd()), row);
            next.setEnd(row.getRevision()).setBytes(next.getBytes() + bytes(row));
        }
        rows.forgetWorkSince(work); // the events have counted it, when it could still end the entry
    }

    private boolean mayTrim(long bytes, long trimAt) {
        return bytes > Limits.HISTORY_BYTES || (bytes > 0 && trimAt <= context.now());
    }

    /**
     * Removes rows while the history is too large or too old, as long as there is work left. An entry without work left
     * removes one row, or as many bytes as it has added, so the history stays within its limits under any load.
     */
    private void trim(HistoryHeadRow.Builder next, long added) {
        long removed = 0;
        while (mayTrim(next.getBytes(), next.getTrimAt()) && (removed <= added || context.mayContinue())) {
            Key key = Tables.HISTORY.key(next.getFloor());
            HistoryRow first = context.rows().require(Tables.HISTORY, key);
            next.setTrimAt(first.getTime() + Limits.HISTORY_NANOS);
            if (mayTrim(next.getBytes(), next.getTrimAt())) {
                context.rows().deleteUnread(Tables.HISTORY, key);
                next.setFloor(first.getRevision()).setBytes(next.getBytes() - bytes(first));
                removed += bytes(first);
            }
        }
    }

    private static long bytes(HistoryRow row) {
        return ROW_OVERHEAD + (long) row.getSerializedSize();
    }
}
