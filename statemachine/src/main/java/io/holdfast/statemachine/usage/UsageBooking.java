// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.usage;

import com.google.protobuf.MessageLite;
import io.holdfast.statemachine.access.ObjectRights;
import io.holdfast.statemachine.rows.ChargeRow;
import io.holdfast.statemachine.rows.ObjectRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.RowUsage;
import io.holdfast.statemachine.store.Rows;
import io.holdfast.statemachine.store.Rows.Replacement;
import io.holdfast.statemachine.store.Tables;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Turns changes of rows into changes of the usage of names, and updates CHARGES and USAGE_GROUPS on the way.
 *
 * <p>A part of an object has a charge as long as the row of the object names the part. So the usage falls with the
 * command that clears or deletes, and the later sweep of the rows finds no charge.
 */
final class UsageBooking {
    private final Rows rows;
    private final SortedMap<String, Usage> names = new TreeMap<>();
    private final UsageGroups groups;

    UsageBooking(Rows rows) {
        this.rows = rows;
        this.groups = new UsageGroups(rows, this::addToName);
    }

    /** Returns the changes of the usage of names so far. */
    SortedMap<String, Usage> names() {
        return names;
    }

    /**
     * Books the changes of one or more complete steps. Machines write the rows of a step in any order, so all charges
     * are opened first, and closed last.
     *
     * @param creator returns the name under which a new anonymous object counts
     */
    void book(List<Replacement> changes, Supplier<String> creator) {
        for (Replacement change : changes) {
            if (change.before() == null && change.after() instanceof ObjectRow created) {
                openObject(change.key().number(0), ObjectRights.nameOf(created), creator);
            }
        }
        for (Replacement change : changes) {
            openParts(change);
        }
        addBytes(changes);
        for (Replacement change : changes) {
            if (change.before() instanceof ObjectRow before && change.after() instanceof ObjectRow after) {
                after.getContainersList().stream()
                        .filter(container -> !before.getContainersList().contains(container))
                        .forEach(container -> store(change.key().number(0), container));
            }
        }
        for (Replacement change : changes) {
            close(change);
        }
    }

    /** Notes that a container has stored a reference to an anonymous object. */
    void store(long object, long container) {
        ChargeRow own = rows.get(Tables.CHARGES, Tables.CHARGES.key(object, RowUsage.OWN));
        ChargeRow target = rows.get(Tables.CHARGES, Tables.CHARGES.key(container, RowUsage.OWN));
        if (own != null && target != null) {
            groups.store(own.getGroup(), target);
        }
    }

    private void openObject(long object, String name, Supplier<String> creator) {
        ChargeRow charge = ChargeRow.newBuilder()
                .setName(name)
                .setGroup(name.isEmpty() ? object : 0)
                .build();
        if (name.isEmpty()) {
            groups.create(object, creator.get());
        }
        rows.insertUnread(Tables.CHARGES, Tables.CHARGES.key(object, RowUsage.OWN), charge);
        add(charge, new Usage(0, 1));
    }

    private void openParts(Replacement change) {
        RowUsage<MessageLite> usage = change.table().usage();
        for (int part = RowUsage.CONTENTS; part <= usage.parts().size(); part++) {
            long number = usage.numberOf(change.after(), part);
            if (number != 0 && number != usage.numberOf(change.before(), part)) {
                ChargeRow own =
                        rows.get(Tables.CHARGES, Tables.CHARGES.key(change.key().number(0), RowUsage.OWN));
                if (own != null) {
                    ChargeRow empty = own.toBuilder().clearBytes().build();
                    rows.upsert(Tables.CHARGES, Tables.CHARGES.key(number, part), empty);
                }
            }
        }
    }

    private void addBytes(List<Replacement> changes) {
        Map<Key, Long> growth = new TreeMap<>();
        for (Replacement change : changes) {
            long bytes = growth(change);
            if (bytes != 0) {
                MessageLite row = change.after() != null ? change.after() : Objects.requireNonNull(change.before());
                growth.merge(change.table().usage().charge().apply(change.key(), row), bytes, Long::sum);
            }
        }
        growth.forEach((key, bytes) -> {
            ChargeRow charge = bytes == 0 ? null : rows.get(Tables.CHARGES, key);
            if (charge != null) {
                ChargeRow grown =
                        charge.toBuilder().setBytes(charge.getBytes() + bytes).build();
                rows.upsert(Tables.CHARGES, key, grown);
                add(charge, new Usage(bytes, 0));
            }
        });
    }

    /** Returns whether a change needs to be booked. Most outcomes, waits and overwrites of equal size do not. */
    static boolean hasEffect(Replacement change) {
        boolean hasEffect = change.table() == Tables.OBJECTS || growth(change) != 0;
        RowUsage<MessageLite> usage = change.table().usage();
        for (int part = RowUsage.CONTENTS; part <= usage.parts().size(); part++) {
            hasEffect |= usage.numberOf(change.before(), part) != usage.numberOf(change.after(), part);
        }
        return hasEffect;
    }

    /** Returns the bytes by which a change raises the usage; negative if it lowers it. */
    static long growth(Replacement change) {
        RowUsage<MessageLite> usage = change.table().usage();
        return usage.bytesOf(change.key(), change.after()) - usage.bytesOf(change.key(), change.before());
    }

    private void close(Replacement change) {
        RowUsage<MessageLite> usage = change.table().usage();
        for (int part = RowUsage.CONTENTS; part <= usage.parts().size(); part++) {
            long number = usage.numberOf(change.before(), part);
            if (number != 0 && number != usage.numberOf(change.after(), part)) {
                close(Tables.CHARGES.key(number, part), 0);
            }
        }
        if (change.table() == Tables.OBJECTS && change.after() == null) {
            close(Tables.CHARGES.key(change.key().number(0), RowUsage.OWN), 1);
        }
    }

    private void close(Key key, int objects) {
        ChargeRow charge = rows.get(Tables.CHARGES, key);
        if (charge != null) {
            rows.deleteUnread(Tables.CHARGES, key);
            add(charge, new Usage(charge.getBytes(), objects).negated());
        }
    }

    private void add(ChargeRow charge, Usage change) {
        if (charge.getGroup() == 0) {
            addToName(charge.getName(), change);
        } else {
            groups.add(charge.getGroup(), change);
        }
    }

    private void addToName(String name, Usage change) {
        names.merge(name, change, Usage::plus);
    }
}
