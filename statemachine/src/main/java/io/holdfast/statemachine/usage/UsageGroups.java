// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.usage;

import io.holdfast.statemachine.rows.ChargeRow;
import io.holdfast.statemachine.rows.UsageGroupRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Rows;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.function.BiConsumer;

/**
 * Decides under which name anonymous objects count. Anonymous objects that store each other form a group. The group
 * counts under a name of its creator until a container with a final name stores one of them. Then it moves to that name
 * for good, in one step, however deep the objects are nested.
 *
 * <p>The groups are disjoint sets with union by rank, so the height of a tree is at most the logarithm of its size. A
 * node remains as long as an object at or below it exists.
 */
final class UsageGroups {
    private final Rows rows;
    private final BiConsumer<String, Usage> names;

    /** @param names receives the changes of the usage of names */
    UsageGroups(Rows rows, BiConsumer<String, Usage> names) {
        this.rows = rows;
        this.names = names;
    }

    /** Returns the name under which a charge counts. */
    static String nameOf(View view, ChargeRow charge) {
        return charge.getGroup() == 0
                ? charge.getName()
                : root(view, charge.getGroup()).row().getName();
    }

    private static View.Row<UsageGroupRow> root(View view, long node) {
        Key key = Tables.USAGE_GROUPS.key(node);
        UsageGroupRow row = view.require(Tables.USAGE_GROUPS, key);
        return row.getParent() == 0 ? new View.Row<>(key, row) : root(view, row.getParent());
    }

    void create(long object, String name) {
        rows.insertUnread(
                Tables.USAGE_GROUPS,
                Tables.USAGE_GROUPS.key(object),
                UsageGroupRow.newBuilder().setName(name).build());
    }

    /** Changes the usage of a node, of the nodes above it, and of the name of its group. */
    void add(long node, Usage change) {
        Key key = Tables.USAGE_GROUPS.key(node);
        UsageGroupRow row = rows.require(Tables.USAGE_GROUPS, key);
        Usage after = usage(row).plus(change);
        if (after.equals(Usage.NONE)) {
            rows.deleteUnread(Tables.USAGE_GROUPS, key);
        } else {
            write(key, withUsage(row, after));
        }
        if (row.getParent() == 0) {
            names.accept(row.getName(), change);
        } else {
            add(row.getParent(), change);
        }
    }

    /** Notes that a container, given by its charge, has stored the object of a node. */
    void store(long node, ChargeRow container) {
        View.Row<UsageGroupRow> own = root(rows, node);
        if (own.row().getStored()) {
            return;
        }
        View.Row<UsageGroupRow> other = container.getGroup() == 0 ? null : root(rows, container.getGroup());
        String name = other == null ? container.getName() : other.row().getName();
        names.accept(own.row().getName(), usage(own.row()).negated());
        names.accept(name, usage(own.row()));
        if (other == null || other.row().getStored()) {
            write(own.key(), own.row().toBuilder().setName(name).setStored(true));
        } else if (own.row().getRank() > other.row().getRank()) {
            link(other, own, name);
        } else if (!own.key().equals(other.key())) {
            link(own, other, name);
        }
    }

    private void link(View.Row<UsageGroupRow> child, View.Row<UsageGroupRow> parent, String name) {
        write(
                child.key(),
                child.row().toBuilder().clearName().setParent(parent.key().number(0)));
        write(
                parent.key(),
                withUsage(parent.row(), usage(parent.row()).plus(usage(child.row())))
                        .setName(name)
                        .setRank(Math.max(parent.row().getRank(), child.row().getRank() + 1)));
    }

    private static Usage usage(UsageGroupRow row) {
        return new Usage(row.getBytes(), row.getObjects());
    }

    private static UsageGroupRow.Builder withUsage(UsageGroupRow row, Usage usage) {
        return row.toBuilder().setBytes(usage.bytes()).setObjects(usage.objects());
    }

    private void write(Key key, UsageGroupRow.Builder row) {
        rows.upsert(Tables.USAGE_GROUPS, key, row.build());
    }
}
