// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import com.google.protobuf.MessageLite;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.statemachine.rows.MetaRow;
import io.holdfast.statemachine.rows.WaiterRow;
import io.holdfast.statemachine.store.CanonicalRows;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * Makes the rows of all replicas equal, beginning with the entry that raises the cluster to {@link
 * io.holdfast.protocol.ClusterVersions#EQUAL_REPLICAS}. It converts rows to {@link CanonicalRows}, and derives the
 * counts of sessions and the rounds of barriers again. Each entry continues it in the order of the keys, while clients
 * use the state.
 *
 * <p>Replicas differ in the rows that need a change. So a step costs the same work whether it changes its row or not,
 * and all replicas stop at the same key.
 */
final class Migration {
    /** Units of work per row: it is read, and it or another row may be changed. */
    private static final int ROW_WORK = 10;
    /** Bytes of an outcome or of a waiter per additional unit. */
    private static final int BYTES_PER_UNIT = 64;
    /** Rows that are read at once. */
    private static final int CHUNK_ROWS = 64;

    /** Tables with rows whose sizes differ enough between replicas to change the counted work. */
    private static final List<Table<?>> UNEQUAL_SIZES =
            List.of(Tables.SESSIONS, Tables.REPLIES, Tables.BARRIERS, Tables.QUEUES);

    private final ApplyContext context;

    /** Steps in the order of the keys of their tables. */
    private final List<Step<?>> steps;

    private long work;

    /** @param action migrates a row, and returns its units of work beside {@link #ROW_WORK} */
    private record Step<R extends MessageLite>(Table<R> table, ToLongFunction<View.Row<R>> action) {}

    Migration(ApplyContext context) {
        this.context = context;
        this.steps = List.of(
                converting(Tables.SESSIONS, row -> CanonicalRows.uncounted(row.row())),
                new Step<>(Tables.REPLIES, this::convertOutcome),
                new Step<>(Tables.HOLDINGS, row -> count(row.key())),
                new Step<>(Tables.WAITERS, this::restoreWaiter),
                new Step<>(Tables.HANDLES, row -> count(row.key())),
                converting(Tables.EVENTS, row -> CanonicalRows.of(row.row())),
                converting(Tables.CONDITIONS, row -> CanonicalRows.of(row.row())),
                converting(
                        Tables.BARRIERS,
                        row -> CanonicalRows.of(row.row(), row.key().number(0))),
                converting(Tables.QUEUES, row -> CanonicalRows.of(row.row())));
    }

    /** Returns whether the migration of a state has begun and not ended. */
    static boolean isRunning(MetaRow meta) {
        return !meta.getMigrateFrom().isEmpty();
    }

    void begin() {
        moveTo(Tables.SESSIONS.key());
    }

    /** Does this entry's share, before anything else. Returns its units of work, which the rows have not counted. */
    long resume() {
        work = 0;
        if (context.isMigrating()) {
            context.rows().ignoreSizesOf(List.of()); // its own scans must end by the real sizes
            long before = context.rows().work();
            if (steps.stream().allMatch(this::finish)) {
                end();
            }
            context.rows().forgetWorkSince(before);
        }
        context.rows().ignoreSizesOf(context.isMigrating() ? UNEQUAL_SIZES : List.of());
        return work;
    }

    /** Continues a step as far as the entry has work for it, and returns whether the step is finished. */
    private <R extends MessageLite> boolean finish(Step<R> step) {
        Key first = step.table().key();
        Key end = first.afterPrefix();
        if (place().compareTo(first) < 0) {
            moveTo(first);
        }
        while (place().compareTo(end) < 0) {
            List<View.Row<R>> rows = context.rows().some(step.table(), place(), end, CHUNK_ROWS);
            if (rows.isEmpty()) {
                moveTo(end);
            }
            for (View.Row<R> row : rows) {
                if (work > 0 && work >= context.budget().migration()) {
                    return false;
                }
                work += ROW_WORK;
                moveTo(row.key().next());
                context.attempt(
                        "migrate " + row.key(), () -> work += step.action().applyAsLong(row));
            }
        }
        return true;
    }

    /** Ends the migration, unless BACKLOG has rows: their keys are numbers of items, which start again from 0. */
    private void end() {
        MetaRow.Builder meta = context.meta();
        if (meta.getItemsReceived() == meta.getItemsApplied()) {
            meta.clearItemsReceived().clearItemsApplied().clearMigrateFrom();
        }
    }

    private <R extends MessageLite> Step<R> converting(Table<R> table, Function<View.Row<R>, R> conversion) {
        return new Step<>(table, row -> {
            R converted = conversion.apply(row);
            if (!converted.equals(row.row())) {
                context.rows().upsert(table, row.key(), converted);
            }
            return 0;
        });
    }

    private long convertOutcome(View.Row<Outcome> row) {
        return context.replies().migrate(row).getSerializedSize() / BYTES_PER_UNIT;
    }

    /** Counts a holding or a handle, whose key is behind the place of the migration by now. */
    private long count(Key key) {
        context.sessions().count(new SessionId(key.number(0)), key, +1);
        return 0;
    }

    private long restoreWaiter(View.Row<WaiterRow> row) {
        if (row.row().hasBarrier()) {
            Waiter waiter =
                    new Waiter(new ObjectId(row.key().number(0)), row.key().number(1), row.row());
            context.machine(Kind.KIND_BARRIER).restoreWaiter(context, waiter);
        }
        return row.row().getSerializedSize() / BYTES_PER_UNIT;
    }

    private Key place() {
        return Key.of(context.meta().getMigrateFrom());
    }

    private void moveTo(Key key) {
        context.meta().setMigrateFrom(key.toByteString());
    }
}
