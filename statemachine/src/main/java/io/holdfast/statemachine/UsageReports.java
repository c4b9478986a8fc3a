// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine;

import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.PrefixQuota;
import io.holdfast.protocol.v1.PrefixUsage;
import io.holdfast.protocol.v1.UsageReport;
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
