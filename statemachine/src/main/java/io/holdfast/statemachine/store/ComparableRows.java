// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import com.google.protobuf.MessageLite;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.statemachine.rows.MetaRow;
import org.jspecify.annotations.Nullable;

/**
 * Rows of a state that is not migrated yet, without the differences that the migration removes: {@link CanonicalRows},
 * and nothing of what the migration derives from other rows.
 */
final class ComparableRows {
    private final StoreReader reader;
    private final View view;
    private final MetaRow meta;

    ComparableRows(StoreReader reader) {
        this.reader = reader;
        this.view = new SnapshotView(reader);
        MetaRow stored = view.get(Tables.META, Tables.META.key());
        this.meta = stored == null ? MetaRow.getDefaultInstance() : stored;
    }

    boolean isMigrated() {
        return CanonicalRows.isMigrated(meta);
    }

    /** Returns the row as it is compared; null if it is not compared. */
    StoreReader.@Nullable Found of(StoreReader.Found row) {
        Key key = Key.ofBytes(row.key());
        if (isIn(Tables.BARRIER_ROUNDS, key) || isIn(Tables.LARGE_REPLIES, key)) {
            return null;
        }
        if (isIn(Tables.BACKLOG, key)) {
            Key place = Tables.BACKLOG.key(key.number(0) - meta.getItemsApplied());
            return new StoreReader.Found(place.bytes(), row.value());
        }
        MessageLite canonical = canonical(key, row.value());
        return canonical == null ? row : new StoreReader.Found(row.key(), canonical.toByteArray());
    }

    /** Returns null for a table whose rows have one form. */
    private @Nullable MessageLite canonical(Key key, byte[] row) {
        if (isIn(Tables.META, key)) {
            return meta.toBuilder().clearItemsReceived().clearItemsApplied().build();
        }
        if (isIn(Tables.SESSIONS, key)) {
            return CanonicalRows.uncounted(Tables.SESSIONS.parse(row));
        }
        if (isIn(Tables.REPLIES, key)) {
            return outcome(key, row);
        }
        if (isIn(Tables.EVENTS, key)) {
            return CanonicalRows.of(Tables.EVENTS.parse(row));
        }
        if (isIn(Tables.CONDITIONS, key)) {
            return CanonicalRows.of(Tables.CONDITIONS.parse(row));
        }
        if (isIn(Tables.BARRIERS, key)) {
            return CanonicalRows.of(Tables.BARRIERS.parse(row), key.number(0)).toBuilder()
                    .clearRunningTo()
                    .build();
        }
        return isIn(Tables.QUEUES, key) ? CanonicalRows.of(Tables.QUEUES.parse(row)) : null;
    }

    private Outcome outcome(Key key, byte[] row) {
        byte[] large = reader.get(
                Tables.LARGE_REPLIES.key(key.number(0), key.number(1)).bytes());
        return CanonicalRows.of(
                Tables.REPLIES.parse(large == null ? row : large),
                view.get(Tables.SESSIONS, Tables.SESSIONS.key(key.number(0))));
    }

    private static boolean isIn(Table<?> table, Key key) {
        return key.bytes()[0] == table.prefix();
    }
}
