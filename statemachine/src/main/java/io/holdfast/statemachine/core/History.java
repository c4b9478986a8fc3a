// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.WatchEvent;
import io.holdfast.statemachine.history.Batch;
import io.holdfast.statemachine.history.HistoryReader;
import io.holdfast.statemachine.history.HistoryState;
import io.holdfast.statemachine.rows.HistoryHeadRow;
import io.holdfast.statemachine.rows.HistoryRow;
import io.holdfast.statemachine.store.Rows;
import io.holdfast.statemachine.store.Tables;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Appends the batches of each entry to HISTORY, and removes old rows and those of the largest account. Neither needs a
 * scan, which would make the store write its buffer.
 */
final class History {
    /** Bytes after which a row takes no further batch. A reader parses a whole row to find its position. */
    private static final int ROW_BYTES = 64 << 10;
    /** Bytes that a row counts in addition to its batches. They bound the number of rows, and so the work to trim. */
    private static final int ROW_OVERHEAD = 128;

    /** Room that a full history frees at once, because each change of a floor makes the entry copy all feeds. */
    private static final int SLACK_BYTES = 64 << 10;

    private final EntryContext context;
    private final Feeds feeds;
    private final HistoryAccounts accounts;
    /** Last revision of each name whose events the current entry has dropped. */
    private final Map<String, Long> dropped = new TreeMap<>();

    /** Copy of HISTORY_HEAD, so that an entry without events reads no row. */
    private HistoryHeadRow head = HistoryHeadRow.getDefaultInstance();

    History(EntryContext context, Feeds feeds) {
        this.context = context;
        this.feeds = feeds;
        this.accounts = new HistoryAccounts(context.rows());
    }

    /** Continues from the state in the store. */
    void load() {
        head = HistoryReader.head(context.rows());
        accounts.load();
    }

    HistoryState state(long revision) {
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
        feeds.raiseFloors(dropped);
        dropped.clear();
        head = next.build();
        context.rows().upsert(Tables.HISTORY_HEAD, Tables.HISTORY_HEAD.key(), head);
    }

    private void append(List<Batch> batches, HistoryHeadRow.Builder next) {
        Rows rows = context.rows();
        long work = rows.work();
        for (int i = 0; i < batches.size(); ) {
            HistoryRow.Builder builder = HistoryRow.newBuilder().setTime(context.now());
            long account = context.result().accountOf(i);
            for (long bytes = 0;
                    i < batches.size() && bytes < ROW_BYTES && context.result().accountOf(i) == account;
                    i++) {
                Batch batch = batches.get(i);
                builder.addBatches(batch.encoded()).setRevision(batch.revision());
                bytes += batch.encoded().size();
            }
            HistoryRow row = builder.build();
            rows.insertUnread(Tables.HISTORY, Tables.HISTORY.key(next.getEnd()), row);
            accounts.add(account, next.getEnd(), row.getRevision(), bytes(row));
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
        boolean hasSlack = next.getBytes() > Limits.HISTORY_BYTES && context.version() >= ClusterVersions.FAIR_HISTORY;
        long most = Limits.HISTORY_BYTES - (hasSlack ? SLACK_BYTES : 0);
        long before = next.getBytes();
        while (before - next.getBytes() <= added || context.mayContinue()) {
            if (next.getBytes() > most) {
                dropOfLargest(next);
            } else if (mayTrim(next.getBytes(), next.getTrimAt())) {
                trimOldest(next, false);
            } else {
                return;
            }
        }
    }

    /** Removes the oldest row if it is too old or the history is full, which raises the floor of all feeds. */
    private void trimOldest(HistoryHeadRow.Builder next, boolean isFull) {
        HistoryAccounts.Account account = accounts.oldest(next);
        HistoryRow first = firstOf(account);
        next.setTrimAt(first.getTime() + Limits.HISTORY_NANOS);
        if (isFull || next.getTrimAt() <= context.now()) {
            remove(account, first, next);
            next.setFloor(first.getRevision());
        }
    }

    /** Removes the oldest row of the largest account, which raises only the floors of the feeds with its events. */
    private void dropOfLargest(HistoryHeadRow.Builder next) {
        HistoryAccounts.Account account = accounts.largest(next);
        if (account.id() == HistoryAccounts.NONE) {
            trimOldest(next, true);
            return;
        }
        HistoryRow first = firstOf(account);
        remove(account, first, next);

        for (ByteString encoded : first.getBatchesList()) {
            List<WatchEvent> events = Batch.parse(encoded).events();
            events.forEach(event -> dropped.merge(event.getName(), event.getRevision(), Math::max));
            context.rows().spend(events.size());
        }
    }

    private HistoryRow firstOf(HistoryAccounts.Account account) {
        return context.rows().require(Tables.HISTORY, Tables.HISTORY.key(account.first()));
    }

    private void remove(HistoryAccounts.Account account, HistoryRow first, HistoryHeadRow.Builder next) {
        context.rows().deleteUnread(Tables.HISTORY, Tables.HISTORY.key(account.first()));
        accounts.removeFirst(account, first.getRevision(), bytes(first));
        next.setBytes(next.getBytes() - bytes(first));
    }

    private static long bytes(HistoryRow row) {
        return ROW_OVERHEAD + (long) row.getSerializedSize();
    }
}
