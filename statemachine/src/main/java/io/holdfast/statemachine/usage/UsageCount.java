// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.usage;

import com.google.protobuf.MessageLite;
import io.holdfast.statemachine.rows.ObjectRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Rows;
import io.holdfast.statemachine.store.Rows.Replacement;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.List;
import java.util.stream.Stream;

/**
 * Counts data that is older than its counters, while clients use the state: all rows after the cluster has reached
 * {@link io.holdfast.protocol.ClusterVersions#QUOTAS}, and the names under a new quota.
 *
 * <p>It books each row as if it had just been added, table by table in the order of the keys. The ledger ignores the
 * changes of rows that are still ahead. The last step assigns the anonymous objects to their containers.
 */
final class UsageCount {
    /** Maximum number of rows that are read at once. */
    private static final int CHUNK_ROWS = 128;
    /** Units of work of the most expensive row, that of an object. */
    private static final int ROW_WORK = 20;

    private final UsageLedger.Entry entry;
    private final Rows rows;
    private final Quotas quotas;
    private final List<Table<?>> steps;

    UsageCount(UsageLedger.Entry entry, Quotas quotas, List<Table<?>> tables) {
        this.entry = entry;
        this.rows = entry.rows();
        this.quotas = quotas;
        this.steps =
                Stream.concat(tables.stream(), Stream.of(Tables.USAGE_GROUPS)).toList();
    }

    private boolean isRunning() {
        return !entry.meta().getCountFrom().isEmpty();
    }

    void begin() {
        moveTo(steps.get(0).key());
    }

    /** Returns the changes of the rows that the count has passed. */
    List<Replacement> withoutUncounted(List<Replacement> changes) {
        if (!isRunning()) {
            return changes;
        }
        Key place = place();
        int step = stepOf(place);
        return changes.stream()
                .filter(change -> change.table() == steps.get(step)
                        ? change.key().compareTo(place) < 0
                        : steps.indexOf(change.table()) < step)
                .toList();
    }

    /** Does this entry's share, and returns its work, which the rows have not counted. */
    long resume(long units) {
        long before = rows.work();
        long left = Math.max(1, units);
        long done = 0;
        while (done < left && (isRunning() || quotas.isCounting())) {
            int limit = (int) Math.max(1, Math.min(CHUNK_ROWS, (left - done) / ROW_WORK));
            if (isRunning()) {
                count(steps.get(stepOf(place())), limit);
            } else {
                quotas.countNames(limit);
            }
            done = rows.work() - before;
        }
        rows.forgetWorkSince(before);
        return done;
    }

    private <R extends MessageLite> void count(Table<R> table, int limit) {
        long before = rows.work();
        List<View.Row<R>> found = rows.some(table, place(), table.key().afterPrefix(), limit);
        if (found.isEmpty()) {
            rows.forgetWorkSince(before); // so a new cluster has counted everything with its first entry
            int next = steps.indexOf(table) + 1;
            if (next < steps.size()) {
                moveTo(steps.get(next).key());
            } else {
                entry.meta().clearCountFrom();
            }
            return;
        }
        moveTo(found.get(found.size() - 1).key().next());
        rows.spend(found.size());
        entry.attempt("count the usage of " + table, () -> book(table, found));
    }

    private <R extends MessageLite> void book(Table<R> table, List<View.Row<R>> found) {
        UsageBooking booking = new UsageBooking(rows);
        if (table == Tables.USAGE_GROUPS) {
            found.forEach(row -> storeInContainers(booking, row.key().number(0)));
        } else {
            booking.book(
                    found.stream()
                            .map(row -> new Replacement(table, row.key(), null, row.row()))
                            .toList(),
                    () -> Quotas.ANONYMOUS);
        }
        quotas.add(booking.names());
    }

    private void storeInContainers(UsageBooking booking, long object) {
        ObjectRow row = rows.get(Tables.OBJECTS, Tables.OBJECTS.key(object));
        if (row != null) {
            row.getContainersList().forEach(container -> booking.store(object, container));
        }
    }

    private int stepOf(Key place) {
        int step = 0;
        while (!place.startsWith(steps.get(step).key())) {
            step++;
        }
        return step;
    }

    private Key place() {
        return Key.of(entry.meta().getCountFrom());
    }

    private void moveTo(Key key) {
        entry.meta().setCountFrom(key.toByteString());
    }
}
