// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine;

import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Allowance;
import io.holdfast.protocol.v1.PrefixQuota;
import io.holdfast.protocol.v1.PrefixUsage;
import io.holdfast.protocol.v1.QuotaRoom;
import io.holdfast.protocol.v1.Right;
import io.holdfast.protocol.v1.UsageReport;
import io.holdfast.statemachine.access.Policy;
import io.holdfast.statemachine.core.EntryApplier;
import io.holdfast.statemachine.rows.UsageRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;

/** Reads the usage of prefixes for operators. Each report reads a bounded number of rows. */
final class UsageReports {
    /** Maximum number of sums in an overview, beside that of the whole state and those of further quotas. */
    static final int LISTED = 1_000;
    /** Maximum number of names that one report adds. */
    static final int NAMES_AT_ONCE = 10_000;

    private final View view;
    private final boolean isCounting;

    UsageReports(View view) {
        this.view = view;
        this.isCounting = !EntryApplier.meta(view).getCountFrom().isEmpty();
    }

    UsageReport overview() {
        Key all = Tables.PREFIX_USAGE.key();
        List<View.Row<UsageRow>> sums = view.scan(Tables.PREFIX_USAGE, all.next(), all.afterPrefix(), LISTED + 1);
        SortedSet<String> prefixes = new TreeSet<>(List.of(""));
        sums.stream().limit(LISTED).forEach(sum -> prefixes.add(sum.key().text(0)));
        view.scan(Tables.QUOTAS, Tables.QUOTAS.key(), Limits.QUOTAS)
                .forEach(quota -> prefixes.add(quota.row().getPrefix()));
        UsageReport.Builder report = UsageReport.newBuilder().setTruncated(sums.size() > LISTED);
        prefixes.forEach(prefix -> report.addPrefixes(summed(prefix)));
        return report.build();
    }

    UsageReport of(String prefix, String after) {
        PrefixUsage.Builder usage = summed(prefix);
        UsageRow sum = view.get(Tables.PREFIX_USAGE, Tables.PREFIX_USAGE.key(prefix));
        if (after.isEmpty() && sum != null && sum.getCountFrom().isEmpty()) {
            return UsageReport.newBuilder().addPrefixes(usage).build();
        }
        Key all = Tables.NAME_USAGE.key(prefix);
        // A continuation outside the prefix must not reveal other names.
        Key from = !after.isEmpty() && after.startsWith(prefix)
                ? Tables.NAME_USAGE.key(after).next()
                : all;
        List<View.Row<UsageRow>> names = view.scan(Tables.NAME_USAGE, from, all.afterPrefix(), NAMES_AT_ONCE);
        usage.setBytes(names.stream().mapToLong(name -> name.row().getBytes()).sum())
                .setObjects(names.stream()
                        .mapToLong(name -> name.row().getObjects())
                        .sum())
                .setCounting(isCounting);
        return UsageReport.newBuilder()
                .addPrefixes(usage)
                .setNext(
                        names.size() < NAMES_AT_ONCE
                                ? ""
                                : names.get(NAMES_AT_ONCE - 1).key().text(0))
                .build();
    }

    /** Returns the rights of a user to a name, and the room of those of its quotas that the user may see. */
    Allowance allowance(Policy policy, long user, String name) {
        Allowance.Builder allowance = Allowance.newBuilder()
                .setRead(policy.allows(user, Right.RIGHT_READ, name))
                .setWrite(policy.allows(user, Right.RIGHT_WRITE, name))
                .setCreate(policy.allows(user, Right.RIGHT_CREATE, name))
                .setManage(policy.allows(user, Right.RIGHT_MANAGE, name));
        int[] characters = name.codePoints().toArray();
        for (int length = 0; length <= characters.length; length++) {
            String prefix = new String(characters, 0, length);
            if (view.get(Tables.QUOTAS, Tables.QUOTAS.key(prefix)) != null && policy.covers(user, prefix)) {
                allowance.addQuotas(room(summed(prefix)));
            }
        }
        UsageRow own =
                allowance.getQuotasCount() == 0 ? null : view.get(Tables.NAME_USAGE, Tables.NAME_USAGE.key(name));
        if (own != null) {
            allowance.setBytes(own.getBytes()).setObjects(own.getObjects());
        }
        return allowance.build();
    }

    private static QuotaRoom.Builder room(PrefixUsage.Builder used) {
        QuotaRoom.Builder room = QuotaRoom.newBuilder().setPrefix(used.getPrefix());
        if (used.getQuota().hasBytes()) {
            room.setBytes(used.getQuota().getBytes() - used.getBytes());
        }
        if (used.getQuota().hasObjects()) {
            room.setObjects(used.getQuota().getObjects() - used.getObjects());
        }
        return room;
    }

    private PrefixUsage.Builder summed(String prefix) {
        UsageRow sum = Objects.requireNonNullElse(
                view.get(Tables.PREFIX_USAGE, Tables.PREFIX_USAGE.key(prefix)), UsageRow.getDefaultInstance());
        PrefixUsage.Builder usage = PrefixUsage.newBuilder()
                .setPrefix(prefix)
                .setBytes(sum.getBytes())
                .setObjects(sum.getObjects())
                .setCounting(isCounting || !sum.getCountFrom().isEmpty());
        PrefixQuota quota = view.get(Tables.QUOTAS, Tables.QUOTAS.key(prefix));
        return quota == null ? usage : usage.setQuota(quota);
    }
}
