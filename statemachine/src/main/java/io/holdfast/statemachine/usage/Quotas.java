// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.usage;

import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.PrefixQuota;
import io.holdfast.protocol.v1.QuotaChange;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Right;
import io.holdfast.statemachine.access.Policy;
import io.holdfast.statemachine.rows.UsageRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Rows;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Usage of names and prefixes, and the quotas of prefixes. The empty prefix and the first segment of each name always
 * have a sum. Any other prefix has one while it has a quota; later entries add the names that it had before.
 */
public final class Quotas {
    /** Name under which anonymous objects count that have neither a container nor a user with a prefix. */
    static final String ANONYMOUS = "~";

    private static final String MALFORMED = "The command is malformed: ";

    private final Rows rows;

    /** Copy of QUOTAS, so that a command finds the quotas of a name without a read. */
    private final NavigableMap<String, PrefixQuota> quotas = new TreeMap<>();
    /** Prefixes whose rows in PREFIX_USAGE are not complete. */
    private final NavigableSet<String> uncounted = new TreeSet<>();

    private volatile boolean counting;

    Quotas(Rows rows) {
        this.rows = rows;
    }

    /** Continues from the state in the store. */
    public void load() {
        for (View.Row<PrefixQuota> row : rows.scan(Tables.QUOTAS, Tables.QUOTAS.key(), Limits.QUOTAS)) {
            String prefix = row.row().getPrefix();
            quotas.put(prefix, row.row());
            setCounting(prefix, !sum(prefix).getCountFrom().isEmpty());
        }
    }

    public boolean isEmpty() {
        return quotas.isEmpty();
    }

    /** Returns whether the prefix of a quota is still to be counted. Any thread may call this. */
    boolean isCounting() {
        return counting;
    }

    private void setCounting(String prefix, boolean isLeft) {
        if (isLeft) {
            uncounted.add(prefix);
        } else {
            uncounted.remove(prefix);
        }
        counting = !uncounted.isEmpty();
    }

    // Sums.

    /** Adds changes to the usage of names, and returns the resulting changes of prefixes. */
    Map<String, Usage> add(Map<String, Usage> names) {
        Map<String, Usage> prefixes = new TreeMap<>();
        for (Map.Entry<String, Usage> name : names.entrySet()) {
            Usage change = name.getValue();
            if (change.bytes() != 0 || change.objects() != 0) {
                add(Tables.NAME_USAGE, name.getKey(), change);
                for (String prefix : prefixesOf(name.getKey())) {
                    prefixes.merge(prefix, change, Usage::plus);
                }
            }
        }
        for (Map.Entry<String, Usage> prefix : prefixes.entrySet()) {
            add(Tables.PREFIX_USAGE, prefix.getKey(), prefix.getValue());
        }
        return prefixes;
    }

    /** Returns the work of {@link #add} for a change of one name, if there is no quota. */
    long workToAdd(String name) {
        return Rows.SMALL_UPDATE_WORK * (1L + prefixesOf(name).size());
    }

    private void add(Table<UsageRow> table, String name, Usage change) {
        Key key = table.key(name);
        UsageRow row = Objects.requireNonNullElse(rows.get(table, key), UsageRow.getDefaultInstance());
        write(
                table,
                key,
                row.toBuilder()
                        .setBytes(row.getBytes() + change.bytes())
                        .setObjects(row.getObjects() + change.objects()));
    }

    /** Writes a row, or removes it if it is empty. */
    private void write(Table<UsageRow> table, Key key, UsageRow.Builder row) {
        if (row.getBytes() == 0 && row.getObjects() == 0 && row.getCountFrom().isEmpty()) {
            rows.deleteUnread(table, key);
        } else {
            rows.upsert(table, key, row.build());
        }
    }

    private UsageRow sum(String prefix) {
        return Objects.requireNonNullElse(
                rows.get(Tables.PREFIX_USAGE, Tables.PREFIX_USAGE.key(prefix)), UsageRow.getDefaultInstance());
    }

    /** Returns the prefixes whose sums contain the name. */
    private List<String> prefixesOf(String name) {
        String segment = firstSegment(name);
        List<String> always = segment.isEmpty() ? List.of("") : List.of("", segment);
        if (quotas.isEmpty()) {
            return always;
        }
        List<String> prefixes = new ArrayList<>(always);
        for (PrefixQuota quota : quotasOf(name)) {
            if (!prefixes.contains(quota.getPrefix()) && isCounted(quota.getPrefix(), name)) {
                prefixes.add(quota.getPrefix());
            }
        }
        return prefixes;
    }

    private boolean isCounted(String prefix, String name) {
        return !uncounted.contains(prefix)
                || Tables.NAME_USAGE.key(name).compareTo(Key.of(sum(prefix).getCountFrom())) < 0;
    }

    /** Returns the name up to and including its first '/'; empty if it has none. */
    private static String firstSegment(String name) {
        return name.startsWith(ANONYMOUS) ? ANONYMOUS : name.substring(0, name.indexOf('/') + 1);
    }

    /** Returns the quotas whose prefixes the name begins with, the longest first. */
    private List<PrefixQuota> quotasOf(String name) {
        List<PrefixQuota> found = new ArrayList<>();
        for (var next = quotas.floorEntry(name); next != null; ) {
            String prefix = next.getKey();
            if (name.startsWith(prefix)) {
                found.add(next.getValue());
                next = quotas.lowerEntry(prefix);
            } else {
                next = quotas.floorEntry(commonPrefix(name, prefix));
            }
        }
        return found;
    }

    /** Returns the longest text with which both begin. */
    public static String commonPrefix(String one, String other) {
        int length = 0;
        while (length < Math.min(one.length(), other.length()) && one.charAt(length) == other.charAt(length)) {
            length++;
        }
        return one.substring(0, length);
    }

    /** Adds up to {@code limit} further names to the sum of a new quota. */
    void countNames(int limit) {
        String prefix = uncounted.first();
        UsageRow.Builder sum = sum(prefix).toBuilder();
        Key end = Tables.NAME_USAGE.key(prefix).afterPrefix();
        List<View.Row<UsageRow>> names = rows.scan(Tables.NAME_USAGE, Key.of(sum.getCountFrom()), end, limit);
        for (View.Row<UsageRow> name : names) {
            sum.setBytes(sum.getBytes() + name.row().getBytes())
                    .setObjects(sum.getObjects() + name.row().getObjects())
                    .setCountFrom(name.key().next().toByteString());
        }
        boolean isLeft = names.size() == limit;
        write(Tables.PREFIX_USAGE, Tables.PREFIX_USAGE.key(prefix), isLeft ? sum : sum.clearCountFrom());
        setCounting(prefix, isLeft);
    }

    // Refusals.

    /** Returns why changes of prefixes, which their sums contain already, must be undone; null if they may stay. */
    @Nullable
    Refusal refusalAfter(Map<String, Usage> prefixes) {
        Refusal innermost = null;
        for (Map.Entry<String, Usage> change : prefixes.entrySet()) {
            PrefixQuota quota = quotas.get(change.getKey());
            Refusal refusal = quota == null
                    ? null
                    : refusal(quota, used(quota).plus(change.getValue().negated()), change.getValue());
            innermost = refusal != null ? refusal : innermost;
        }
        return innermost;
    }

    /** Returns why a name may not grow by these bytes; null if it may. */
    @Nullable
    Refusal refusalBefore(String name, long bytes) {
        return quotasOf(name).stream()
                .map(quota -> refusal(quota, used(quota), new Usage(bytes, 0)))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** Returns whether each quota that has the target, and not the source, has bytes left. */
    boolean mayMove(String source, String target) {
        return quotasOf(target).stream()
                .filter(quota -> quota.hasBytes() && !source.startsWith(quota.getPrefix()))
                .allMatch(quota -> used(quota).bytes() < quota.getBytes());
    }

    private Usage used(PrefixQuota quota) {
        UsageRow sum = sum(quota.getPrefix());
        return new Usage(sum.getBytes(), sum.getObjects());
    }

    private static @Nullable Refusal refusal(PrefixQuota quota, Usage used, Usage growth) {
        Usage after = used.plus(growth);
        if (quota.hasObjects() && growth.objects() > 0 && after.objects() > quota.getObjects()) {
            return refusal(quota, quota.getObjects() + " objects", used.objects(), growth.objects());
        }
        return quota.hasBytes() && growth.bytes() > 0 && after.bytes() > quota.getBytes()
                ? refusal(quota, quota.getBytes() + " bytes", used.bytes(), growth.bytes())
                : null;
    }

    private static Refusal refusal(PrefixQuota quota, String limit, long used, long growth) {
        return exhausted(
                "quota",
                "The prefix '" + quota.getPrefix() + "' has a quota of " + limit + " and uses " + used
                        + "; the command needs " + growth + " more. Nothing was changed. Delete data, or ask an"
                        + " administrator to raise the quota with 'holdfast quota set'.");
    }

    static Refusal exhausted(String limit, String detail) {
        return Refusal.newBuilder()
                .setCode(RefusalCode.RESOURCE_EXHAUSTED)
                .setBound(limit)
                .setDetail(detail)
                .build();
    }

    private static Refusal invalid(String detail) {
        return Refusal.newBuilder()
                .setCode(RefusalCode.INVALID_ARGUMENT)
                .setDetail(detail)
                .build();
    }

    // Changes. They update the copies in memory last, because a rollback of the rows does not restore these.

    /** Applies a change of a user. Returns its refusal; null if it took effect. */
    public @Nullable Refusal change(Policy policy, long user, QuotaChange change) {
        if (!policy.isAdmin(user)) {
            return policy.denial(user, Right.RIGHT_ADMIN, "the cluster");
        }
        return switch (change.getChangeCase()) {
            case SET -> set(change.getSet());
            case REMOVE -> remove(change.getRemove());
            case CHANGE_NOT_SET -> invalid(MALFORMED + "it neither sets nor removes a quota.");
        };
    }

    private @Nullable Refusal set(PrefixQuota quota) {
        String prefix = quota.getPrefix();
        if (quota.getPrefixBytes().size() > Limits.NAME_BYTES) {
            return invalid(MALFORMED + "the prefix has more than " + Limits.NAME_BYTES + " bytes.");
        }
        if (quota.getBytes() < 0 || quota.getObjects() < 0) {
            return invalid(MALFORMED + "a limit must be 0 to " + Long.MAX_VALUE + ".");
        }
        boolean isNew = !quotas.containsKey(prefix);
        if (isNew && quotas.size() >= Limits.QUOTAS) {
            return exhausted(
                    "quotas", "The cluster has " + quotas.size() + " quotas, which is the limit. Remove one first.");
        }
        rows.upsert(Tables.QUOTAS, Tables.QUOTAS.key(prefix), quota);
        if (isNew && !isAlwaysSummed(prefix)) {
            write(
                    Tables.PREFIX_USAGE,
                    Tables.PREFIX_USAGE.key(prefix),
                    UsageRow.newBuilder()
                            .setCountFrom(Tables.NAME_USAGE.key(prefix).toByteString()));
            setCounting(prefix, true);
        }
        quotas.put(prefix, quota);
        return null;
    }

    private @Nullable Refusal remove(String prefix) {
        if (!quotas.containsKey(prefix)) {
            return invalid("The prefix has no quota. 'holdfast usage' shows all quotas.");
        }
        rows.delete(Tables.QUOTAS, Tables.QUOTAS.key(prefix));
        if (!isAlwaysSummed(prefix)) {
            rows.deleteUnread(Tables.PREFIX_USAGE, Tables.PREFIX_USAGE.key(prefix));
        }
        setCounting(prefix, false);
        quotas.remove(prefix);
        return null;
    }

    private static boolean isAlwaysSummed(String prefix) {
        return prefix.equals(firstSegment(prefix));
    }
}
