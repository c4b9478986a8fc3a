// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.usage;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Grant;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.statemachine.access.Caller;
import io.holdfast.statemachine.access.Policy;
import io.holdfast.statemachine.log.SessionCommand;
import io.holdfast.statemachine.rows.ChargeRow;
import io.holdfast.statemachine.rows.MetaRow;
import io.holdfast.statemachine.rows.MetaRowOrBuilder;
import io.holdfast.statemachine.store.RowUsage;
import io.holdfast.statemachine.store.Rows;
import io.holdfast.statemachine.store.Rows.Replacement;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Tables;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the usage equal to the rows. Machines do not report their usage: the ledger derives it from the rows that a
 * step has changed. It refuses a command that has grown above a quota, or that has grown while a disk is low.
 */
public final class UsageLedger {
    private final Entry entry;
    private final Rows rows;
    private final List<Table<?>> tables;
    private final Supplier<Policy> policy;
    private final Quotas quotas;
    private final UsageCount count;

    /** Changes of names that their sums do not contain yet. Empty between entries, and while there is a quota. */
    private final Map<String, Usage> postponed = new TreeMap<>();

    private boolean isWatching;

    /** Log entry that is being applied. */
    public interface Entry {
        Rows rows();

        MetaRow.Builder meta();

        boolean attempt(String task, Runnable part);
    }

    public UsageLedger(Entry entry, List<Table<?>> all, Supplier<Policy> policy) {
        this.entry = entry;
        this.rows = entry.rows();
        this.tables = all.stream()
                .filter(table -> table.usage().turn() > 0)
                .sorted(Comparator.comparingInt(table -> table.usage().turn()))
                .toList();
        this.policy = policy;
        this.quotas = new Quotas(rows);
        this.count = new UsageCount(entry, quotas, tables);
    }

    public Quotas quotas() {
        return quotas;
    }

    /** Begins to count the rows that are older than the counters. */
    public void beginCount() {
        count.begin();
    }

    /** Returns whether older data of a state is still to be counted. Any thread may call this. */
    public boolean isCounting(MetaRowOrBuilder meta) {
        return !meta.getCountFrom().isEmpty() || quotas.isCounting();
    }

    /** Continues to count older data, before any timer or item. Returns the work, which the rows have not counted. */
    public long resumeCount(long units) {
        if (!isCounting(entry.meta())) {
            return 0;
        }
        settle();
        return count.resume(units);
    }

    /** Begins to watch the rows, if the cluster version counts usage. */
    public void watchRows() {
        if (!isWatching && rows.version() >= ClusterVersions.QUOTAS) {
            tables.forEach(rows::watch);
            isWatching = true;
        }
    }

    /** Books the changes so far, and makes them permanent. The caller is between two steps, and has no savepoint. */
    public void settle() {
        if (rows.mark() == 0) {
            return;
        }
        List<Replacement> changes = changes();
        if (!changes.isEmpty()) {
            entry.attempt("book usage", () -> quotas.add(book(changes, () -> Quotas.ANONYMOUS)));
        }
        rows.keep();
    }

    /**
     * Books the changes of a command. Nothing else has changed since the last {@link #settle}.
     *
     * @param onlyMoves whether the command only moves stored values, so that no quota refuses it
     * @return why the caller must undo the command; null if its changes are permanent
     */
    public @Nullable Refusal charge(Caller caller, SessionCommand item, boolean onlyMoves) {
        List<Replacement> changes = changes();
        if (!item.getLowDisk().isEmpty()
                && changes.stream().mapToLong(UsageBooking::growth).sum() > 0) {
            return lowDiskRefusal(item.getLowDisk());
        }
        Refusal refusal = null;
        if (!changes.isEmpty()) {
            SortedMap<String, Usage> names = book(changes, () -> creator(caller));
            if (quotas.isEmpty() && names.size() == 1) {
                postpone(names.firstKey(), Objects.requireNonNull(names.get(names.firstKey())));
            } else {
                Map<String, Usage> growth = quotas.add(names);
                refusal = onlyMoves ? null : quotas.refusalAfter(growth);
            }
        }
        if (refusal == null) {
            rows.keep();
        }
        return refusal;
    }

    /** Lets the commands of an entry share one update of each sum. The work is the same as for a separate update. */
    private void postpone(String name, Usage change) {
        if (change.bytes() != 0 || change.objects() != 0) {
            rows.spend(quotas.workToAdd(name));
            postponed.merge(name, change, Usage::plus);
        }
    }

    /**
     * Completes the sums of names and prefixes, before they are copied or stored. Commands and queries read them only
     * if there is a quota. The caller has no savepoint. An additional call changes neither the state after
     * the entry nor its work.
     */
    public void completeSums() {
        if (!postponed.isEmpty()) {
            rows.uncounted(() -> quotas.add(postponed));
            postponed.clear();
        }
    }

    private List<Replacement> changes() {
        return rows.replacements(UsageBooking::hasEffect);
    }

    /** Returns the refusal of a command that makes the state grow while the disk of that node is low. */
    public static Refusal lowDiskRefusal(String node) {
        return Quotas.exhausted(
                "disk.low",
                "The disk of the node " + node + " is nearly full. Free space there, and try again. Commands"
                        + " that release, remove or delete are still accepted.");
    }

    /** Updates the charges, and returns the changes of the usage of names. */
    private SortedMap<String, Usage> book(List<Replacement> changes, Supplier<String> creator) {
        UsageBooking booking = new UsageBooking(rows);
        booking.book(count.withoutUncounted(changes), creator);
        return booking.names();
    }

    /** Returns the name under which a new anonymous object counts. A user pays where it may create named objects. */
    private String creator(Caller caller) {
        Grant grant = policy.get().firstGrantToCreate(caller.user());
        if (grant == null) {
            return Quotas.ANONYMOUS;
        }
        return grant.getPrefix() ? grant.getName() + Quotas.ANONYMOUS : grant.getName();
    }

    /** Returns whether values may move to another object: none of the quotas that they would enter is used up. */
    public boolean mayMove(ObjectId from, ObjectId to) {
        String source = limitedName(from);
        String target = limitedName(to);
        return source == null || target == null || quotas.mayMove(source, target);
    }

    /** Returns why an object may not grow by these bytes; null if it may. */
    public @Nullable Refusal growthRefusal(ObjectId object, long bytes) {
        String name = limitedName(object);
        return name == null ? null : quotas.refusalBefore(name, bytes);
    }

    /** Returns the name under which an object counts; null if it is not counted yet, or if there are no quotas. */
    private @Nullable String limitedName(ObjectId object) {
        ChargeRow charge =
                quotas.isEmpty() ? null : rows.get(Tables.CHARGES, Tables.CHARGES.key(object.value(), RowUsage.OWN));
        return charge == null ? null : UsageGroups.nameOf(rows, charge);
    }
}
