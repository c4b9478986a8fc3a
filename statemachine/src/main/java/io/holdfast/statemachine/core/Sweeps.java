// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import com.google.protobuf.MessageLite;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.SessionId;
import io.holdfast.statemachine.rows.SweepRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Rows;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Removes contents that no object has any more, a few rows per entry. So to clear or to delete a large object is one
 * quick command. The objects that only these contents referred to are deleted in the same way, however deep they are
 * nested.
 */
public final class Sweeps {
    /** Rows that are removed at once; after that, the work that is left is checked. */
    private static final int MAX_ROWS = 200;

    /** Approximate units of work per row. */
    private static final int ROW_WORK = 10;

    private final ApplyContext context;

    /** True if there may be contents to remove. It is not a part of the state and only saves scans. */
    private volatile boolean pending = true;

    /**
     * Lower bound of the first row of SWEEPS. A scan that begins here skips the tombstones that the store keeps of
     * removed rows. It is not a part of the state.
     */
    private Key first = Tables.SWEEPS.key();

    Sweeps(ApplyContext context) {
        this.context = context;
    }

    /** Leaves contents for later entries to remove. */
    public void add(Contents contents, long number) {
        add(contents, number, SweepRow.getDefaultInstance());
    }

    /**
     * Leaves contents for later entries to remove.
     *
     * @param from a key that no row of the contents is before; the scan skips the tombstones before it
     */
    public void add(Contents contents, long number, Key from) {
        add(contents, number, SweepRow.newBuilder().setFrom(from.toByteString()).build());
    }

    private void add(Contents contents, long number, SweepRow row) {
        Key key = Tables.SWEEPS.key(contents.number(), number);
        pending = true;
        first = key.compareTo(first) < 0 ? key : first;
        context.rows().insert(Tables.SWEEPS, key, row);
    }

    /**
     * Removes rows that are kept under that number. It removes fewer than {@code limit} if they are large: the share of
     * one entry must fit the heap.
     *
     * @param from the key to continue from; null for the first call
     * @param removed receives each removed row
     */
    public <R extends MessageLite> SweepProgress remove(
            Table<R> table, long number, @Nullable Key from, int limit, Consumer<R> removed) {
        return removeRows(table, number, from, limit, row -> removed.accept(row.row()));
    }

    /** Does the same as {@link #remove}, and passes each row with its key to {@code removed}. */
    public <R extends MessageLite> SweepProgress removeRows(
            Table<R> table, long number, @Nullable Key from, int limit, Consumer<View.Row<R>> removed) {
        Key all = table.key(number);
        List<View.Row<R>> rows = context.rows().some(table, from == null ? all : from, all.afterPrefix(), limit);
        for (View.Row<R> row : rows) {
            context.rows().delete(row);
            removed.accept(row);
            if (!context.mayContinue()) {
                return new SweepProgress(row.key().next());
            }
        }
        return SweepProgress.after(rows);
    }

    /** Removes small rows that are kept under that number, and passes each key to {@code removed}. */
    public <R extends MessageLite> SweepProgress removeKeys(
            Table<R> table, long number, @Nullable Key from, int limit, Consumer<Key> removed) {
        Key all = table.key(number);
        List<View.Row<R>> rows = context.rows().scan(table, from == null ? all : from, all.afterPrefix(), limit);
        for (View.Row<R> row : rows) {
            context.rows().delete(row);
            removed.accept(row.key());
        }
        return SweepProgress.after(rows);
    }

    /** Removes rows with the key {@code object | session}, and the holdings of these sessions. */
    public SweepProgress removeHolders(Table<?> table, long object, @Nullable Key from, int limit) {
        ObjectId held = new ObjectId(object);
        return removeKeys(
                table,
                object,
                from,
                limit,
                key -> context.sessions().removeHolding(new SessionId(key.number(1)), held));
    }

    /** Returns whether there may be contents to remove. Any thread may call this. */
    boolean isPending() {
        return pending;
    }

    /** Returns whether there are no contents to remove. */
    boolean isEmpty() {
        return !pending || next().isEmpty();
    }

    private List<View.Row<SweepRow>> next() {
        Rows rows = context.rows();
        return rows.uncounted(
                () -> rows.scan(Tables.SWEEPS, first, Tables.SWEEPS.key().afterPrefix(), 1));
    }

    /** Removes this entry's share. */
    void sweep() {
        do {
            List<View.Row<SweepRow>> next = pending ? next() : List.of();
            if (next.isEmpty()) {
                pending = false;
                return;
            }
            View.Row<SweepRow> sweep = next.get(0);
            first = sweep.key(); // set before the removal, which may add other contents with a lower key
            if (!context.attempt("sweep " + sweep.key(), () -> sweep(sweep))) {
                context.rows().delete(Tables.SWEEPS, sweep.key()); // otherwise every entry would meet the fault again
            }
        } while (context.mayContinue());
    }

    private void sweep(View.Row<SweepRow> sweep) {
        Key key = sweep.key();
        SweepRow row = sweep.row();
        Contents contents = Contents.of(key.number(0));
        Key from = row.getFrom().isEmpty() ? null : Key.of(row.getFrom());
        int limit = context.affordableRows(ROW_WORK, MAX_ROWS);
        SweepProgress progress = context.machine(contents.kind()).sweep(context, contents, key.number(1), from, limit);
        Key next = progress.next();
        if (next == null) {
            context.rows().delete(Tables.SWEEPS, key);
        } else {
            SweepRow rest = row.toBuilder().setFrom(next.toByteString()).build();
            context.rows().update(Tables.SWEEPS, key, rest);
        }
    }
}
