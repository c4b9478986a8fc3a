// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.history;

import com.google.protobuf.ByteString;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.statemachine.rows.FeedRow;
import io.holdfast.statemachine.rows.HistoryHeadRow;
import io.holdfast.statemachine.rows.HistoryRow;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads the history of a state between two entries. It checks no rights.
 *
 * @param revision the revision of the state
 */
public record HistoryReader(View view, long revision) {
    /** Returns the row that describes the history of a state. */
    public static HistoryHeadRow head(View view) {
        return Objects.requireNonNullElse(
                view.get(Tables.HISTORY_HEAD, Tables.HISTORY_HEAD.key()), HistoryHeadRow.getDefaultInstance());
    }

    /**
     * Returns the events after a position. A state that has not reached the position has no events, and does not know
     * yet whether the watch can continue.
     *
     * @param maxBytes the bytes of history, selected or not, after which no further batch is read; at least one is
     */
    public HistoryPage read(WatchFilter filter, long after, long maxBytes) {
        if (after > revision) {
            return new HistoryPage(List.of(), after, null);
        }
        HistoryHeadRow head = head(view);
        FeedRow feed = view.get(Tables.FEEDS, FeedRules.key(filter.feed()));
        Refusal ended = HistoryState.refusal(
                filter.feed(), feed == null ? null : FeedRules.start(feed), head.getFloor(), after);
        if (ended != null) {
            return new HistoryPage(List.of(), after, ended);
        }
        List<Batch> selected = new ArrayList<>();
        long bytes = 0;
        for (HistoryRow row = rowAfter(after, head); row != null; row = rowFrom(row.getRevision(), head)) {
            for (ByteString encoded : row.getBatchesList()) {
                Batch batch = Batch.parse(encoded);
                if (batch.revision() <= after) {
                    continue;
                }
                Batch part = filter.select(batch, after);
                if (part != null) {
                    selected.add(part);
                }
                bytes += encoded.size();
                if (bytes >= maxBytes && batch.revision() < head.getEnd()) {
                    return new HistoryPage(selected, batch.revision(), null);
                }
            }
        }
        return new HistoryPage(selected, revision, null);
    }

    /** Returns the row with the first event after a position; null if there is no such event. */
    private @Nullable HistoryRow rowAfter(long after, HistoryHeadRow head) {
        if (after >= head.getEnd()) {
            return null;
        }
        View.Row<HistoryRow> last =
                view.last(Tables.HISTORY, Tables.HISTORY.key(head.getFloor()), Tables.HISTORY.key(after + 1));
        return last != null && last.row().getRevision() > after ? last.row() : rowFrom(after, head);
    }

    /** Returns the row with that key, or the next one if a full history has dropped it; null if there is none. */
    private @Nullable HistoryRow rowFrom(long key, HistoryHeadRow head) {
        if (key == head.getEnd()) {
            return null;
        }
        HistoryRow row = view.get(Tables.HISTORY, Tables.HISTORY.key(key));
        if (row != null) {
            return row;
        }
        var later = view.scan(Tables.HISTORY, Tables.HISTORY.key(key), Tables.HISTORY.key(head.getEnd()), 1);
        return later.isEmpty() ? null : later.get(0).row();
    }
}
