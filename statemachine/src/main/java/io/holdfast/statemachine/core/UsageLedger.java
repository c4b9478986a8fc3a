// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Grant;
import io.holdfast.protocol.v1.ListCommand;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Transaction;
import io.holdfast.statemachine.access.Caller;
import io.holdfast.statemachine.access.Policy;
import io.holdfast.statemachine.log.SessionCommand;
import io.holdfast.statemachine.rows.ChargeRow;
import io.holdfast.statemachine.rows.ListRow;
import io.holdfast.statemachine.store.Rows.Replacement;
import io.holdfast.statemachine.store.Tables;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the usage equal to the rows. Machines do not report their usage: the ledger derives it from the rows that a
 * step has changed. It undoes a command that has grown above a quota, or that has grown while a disk is low.
 */
public final class UsageLedger {
    private final EntryContext context;
    private final Supplier<Policy> policy;
    private final Quotas quotas;
    private final UsageCount count;
    private boolean isWatching;

    UsageLedger(EntryContext context, Supplier<Policy> policy) {
        this.context = context;
        this.policy = policy;
        this.quotas = new Quotas(context);
        this.count = new UsageCount(context, quotas);
    }

    Quotas quotas() {
        return quotas;
    }

    /** Begins to count the rows that are older than the counters. */
    void beginCount() {
        count.begin();
    }

    /** Continues to count older data, before any timer or item. Returns the work, which the rows have not counted. */
    long resumeCount() {
        if (!count.isDue()) {
            return 0;
        }
        settle();
        return count.resume();
    }

    /** Begins to watch the rows, if the cluster version counts usage. */
    void watchRows() {
        if (!isWatching && context.version() >= ClusterVersions.QUOTAS) {
            UsageRules.TABLES.forEach(context.rows()::watch);
            isWatching = true;
        }
    }

    /** Books the changes so far, and makes them permanent. The caller is between two steps, and has no savepoint. */
    void settle() {
        if (context.rows().mark() == 0) {
            return;
        }
        List<Replacement> changes = changes();
        if (!changes.isEmpty()) {
            context.attempt("book usage", () -> book(changes, () -> Quotas.ANONYMOUS));
        }
        context.rows().keep();
    }

    /**
     * Books the changes of a command, or undoes them. Nothing else has changed since the last {@link #settle}.
     *
     * @param before the point before the command
     * @return the outcome of the command, or the refusal that replaces it
     */
    CommandOutcome charge(Caller caller, SessionCommand item, CommandOutcome outcome, EntryContext.Savepoint before) {
        if (!item.getLowDisk().isEmpty() && Feeds.isCreation(context, outcome)) { // no quota counts a feed
            context.rollback(before);
            return counted(new CommandOutcome.Refused(lowDiskRefusal(item.getLowDisk())));
        }
        List<Replacement> changes = changes();
        if (changes.isEmpty()) {
            context.rows().keep();
            return outcome;
        }
        CommandOutcome.Refused refusal = diskRefusal(item.getLowDisk(), changes);
        if (refusal == null) {
            Map<String, Usage> growth = book(changes, () -> creator(caller));
            refusal = onlyMoves(item.getCommand(), outcome) ? null : quotas.refusalAfter(growth);
        }
        if (refusal != null) {
            context.rollback(before);
            return counted(refusal);
        }
        context.rows().keep();
        return outcome;
    }

    /** Returns whether a command only moves items of queues. Dead letters have their own check. */
    private static boolean onlyMoves(Command command, CommandOutcome outcome) {
        if (command.hasTransaction() && outcome instanceof CommandOutcome.Done done) {
            Transaction transaction = command.getTransaction();
            return (done.reply().getTransaction().getSucceeded()
                            ? transaction.getThenList()
                            : transaction.getOtherwiseList())
                    .stream().allMatch(step -> step.hasQuery() || onlyMoves(step.getCommand(), outcome));
        }
        return command.hasQueue()
                && !command.getQueue().hasPut()
                && !command.getQueue().hasRedrive();
    }

    private List<Replacement> changes() {
        return context.rows().replacements(UsageBooking::hasEffect);
    }

    private static CommandOutcome.@Nullable Refused diskRefusal(String lowDisk, List<Replacement> changes) {
        return !lowDisk.isEmpty()
                        && changes.stream().mapToLong(UsageBooking::growth).sum() > 0
                ? new CommandOutcome.Refused(lowDiskRefusal(lowDisk))
                : null;
    }

    /** Returns the refusal of a command that makes the state grow while the disk of that node is low. */
    public static Refusal lowDiskRefusal(String node) {
        return Refusal.newBuilder()
                .setCode(RefusalCode.RESOURCE_EXHAUSTED)
                .setBound("disk.low")
                .setDetail("The disk of the node " + node + " is nearly full. Free space there, and try again. Commands"
                        + " that release, remove or delete are still accepted.")
                .build();
    }

    private CommandOutcome counted(CommandOutcome.Refused refusal) {
        context.result().addLimitReached(refusal.refusal().getBound());
        return refusal;
    }

    /** Returns the changes of the usage of prefixes. */
    private Map<String, Usage> book(List<Replacement> changes, Supplier<String> creator) {
        UsageBooking booking = new UsageBooking(context.rows());
        booking.book(count.withoutUncounted(changes), creator);
        return quotas.add(booking.names());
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

    /**
     * Returns why a parked command may not continue to repeat a list; null if it may, or if it is another command. All
     * other parked commands have been charged for the values that they add.
     */
    public @Nullable CommandOutcome repeatRefusal(ObjectId object, ListRow list, ListCommand command) {
        long times = command.getRepeat().getTimes();
        boolean isValid = times <= Limits.LIST_REARRANGED && list.getBytes() <= Limits.LIST_REARRANGED_BYTES;
        String name = times > 1 && isValid ? limitedName(object) : null;
        CommandOutcome.Refused refusal =
                name == null ? null : quotas.refusalBefore(name, UsageRules.bytes(list) * (times - 1));
        return refusal == null ? null : counted(refusal);
    }

    /** Returns the name under which an object counts; null if it is not counted yet, or if there are no quotas. */
    private @Nullable String limitedName(ObjectId object) {
        ChargeRow charge = quotas.isEmpty()
                ? null
                : context.rows().get(Tables.CHARGES, Tables.CHARGES.key(object.value(), UsageRules.OWN));
        return charge == null ? null : UsageGroups.nameOf(context.rows(), charge);
    }
}
