// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.ValueParts;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Guard;
import io.holdfast.protocol.v1.LockCommand;
import io.holdfast.protocol.v1.LockForceRelease;
import io.holdfast.protocol.v1.OpenObject;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.SessionEnded;
import io.holdfast.statemachine.access.Call;
import io.holdfast.statemachine.access.Caller;
import io.holdfast.statemachine.access.Policy;
import io.holdfast.statemachine.history.HistoryState;
import io.holdfast.statemachine.log.ExpireSessions;
import io.holdfast.statemachine.log.LogEntry;
import io.holdfast.statemachine.log.LogItem;
import io.holdfast.statemachine.log.SessionCommand;
import io.holdfast.statemachine.log.UserRequest;
import io.holdfast.statemachine.rows.MetaRow;
import io.holdfast.statemachine.rows.SessionRow;
import io.holdfast.statemachine.store.Rows;
import io.holdfast.statemachine.store.Store;
import io.holdfast.statemachine.store.StoreException;
import io.holdfast.statemachine.store.StoreReader;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.UnsupportedTableException;
import io.holdfast.statemachine.store.View;
import io.holdfast.statemachine.usage.UsageLedger;
import java.util.List;
import java.util.function.Supplier;

/**
 * Applies the entries of the log, one after the other, to the state in a store.
 *
 * <p>The effect of an entry depends on the entry and the state alone. One thread applies entries; any thread may call
 * {@link #earliestTimer()} and {@link #meta()}.
 *
 * <p>A fault in a machine (an unexpected exception) undoes the part of the entry that met it; a command is refused with
 * INTERNAL. The fault is the same on every node. A {@link StoreException} is not: it leaves this object unusable, and
 * the node must stop.
 */
public final class EntryApplier {
    // This file is long because it has the order of all steps of an entry, on which replicas must agree.

    /** Size from which the parts of a command are counted. To count them would slow down smaller commands. */
    private static final int COUNTED_BYTES = 1 << 10;

    private static final int PARTS_PER_UNIT = 2;

    private final Rows rows;
    private final ApplyContext context;
    private final Backlog backlog;
    private final Migration migration;
    private final History history;
    private final DueTimers timers;

    private List<Long> skippedSessions = List.of();
    private volatile MetaRow meta;
    private volatile HistoryState historyState;

    /** Continues from the state in the store. */
    public EntryApplier(Store store, KindRegistry kinds) {
        this.rows = new Rows(store);
        this.context = new ApplyContext(rows, kinds);
        this.backlog = new Backlog(context, context.usage(), context.kinds().rules(), this::apply);
        this.migration = new Migration(context);
        this.history = new History(context, context.feeds());
        this.timers = new DueTimers(context);
        this.meta = meta(rows);
        context.access().load();
        context.usage().quotas().load();
        context.feeds().load();
        history.load();
        this.historyState = history.state(meta.getRevision());
        if (meta.getVersion() > ClusterVersions.LATEST) {
            throw new IllegalStateException(
                    "the state has version " + meta.getVersion() + ", but this release supports versions up to "
                            + ClusterVersions.LATEST + ". Use the release that wrote it, or a later one.");
        }
    }

    /** Returns the row that describes how far the state of a view is. */
    public static MetaRow meta(View view) {
        MetaRow row = view.get(Tables.META, Tables.META.key());
        return row == null ? MetaRow.getDefaultInstance() : row;
    }

    /** Returns the row that describes how far the committed state is. */
    public MetaRow meta() {
        return meta;
    }

    /** Returns the current access rules. Any thread may call this. */
    public Policy policy() {
        return context.access().policy();
    }

    /** Returns the feeds and the bounds of the committed history. Any thread may call this. */
    public HistoryState history() {
        return historyState;
    }

    /** Returns the committed rows, for the thread that applies. */
    public View view() {
        return rows;
    }

    /** Returns the units of work of the current entry so far, including the reads of a listener that runs. */
    public long work() {
        return rows.work();
    }

    /** Answers a query between two items, with the user's share of the cache. */
    public <T> T readFor(long user, Supplier<T> query) {
        long before = rows.user();
        rows.actFor(user);
        try {
            return query.get();
        } finally {
            rows.actFor(before); // only the leader answers, so a query must not affect whose timers are armed
        }
    }

    /** Copies the current rows; see {@link Rows#copy}. */
    public Supplier<View> copyRows(StoreReader snapshot) {
        context.usage().completeSums();
        return rows.copy(snapshot);
    }

    /**
     * Returns a lower bound of the next deadline, in log time; {@link Timers#NEVER} if no timer is armed. While work is
     * left for later entries, the bound has passed already: the leader must append further entries, if only empty ones.
     */
    public long earliestTimer() {
        boolean isWorkLeft = context.sweeps().isPending()
                || context.garbage().isRunning()
                || context.deferred().isPending()
                || context.access().isRevoking()
                || Migration.isRunning(meta)
                || context.usage().isCounting(meta)
                || Backlog.length(meta) > 0;
        return isWorkLeft ? 0 : context.timers().earliest();
    }

    /**
     * Applies the entry, as far as it has work for that: advances log time, fires timers, continues the work of earlier
     * entries, applies their remaining items and then its own, and removes unreachable rows. Later entries continue
     * the tasks that this one has no work left for ({@link WorkBudget}).
     */
    public ApplyResult apply(long index, long term, LogEntry entry, ApplyListener listener) {
        if (index <= meta.getAppliedIndex()) {
            throw new IllegalArgumentException(
                    "entry " + index + " was applied before; the last applied entry is " + meta.getAppliedIndex());
        }
        LogEntryParser.checkItems(index, entry);
        listener.onCommitted();
        rows.forgetWorkSince(0); // the leader reads rows between entries, for its gateway
        rows.actFor(0); // as after a restart
        long now = Math.max(meta.getLogTime(), entry.getTimeNanos());
        context.begin(index, term, now, meta, WorkBudget.of(entry, meta));
        context.events().seal();
        raiseVersion(entry.getVersion());
        long migrationWork = migration.resume();
        if (!context.isMigrating()) { // until then, the work of a read may differ between replicas
            migrationWork += context.usage().resumeCount(context.budget().migration());
        }
        timers.fire();
        context.deferred().resume();
        context.limitWork(context.budget().deferred(rows.work()));
        context.access().resume();
        context.events().seal();
        context.result().setWorkBeforeItems(rows.work());
        skippedSessions = entry.getSkippedSessionsList();
        backlog.apply(entry, listener);
        removeUnreachable();
        context.access().settle();
        rows.spend(migrationWork);
        context.usage().settle();
        context.usage().completeSums();
        ApplyResult result = context.commit();
        result.setRevoking(context.access().isRevoking());
        meta = meta(rows);
        historyState = history.state(meta.getRevision());
        result.setRemaining(Backlog.length(meta), Backlog.length(meta) > 0 || earliestTimer() <= now);
        return result;
    }

    /** Raises the cluster version to that of the entry. The version never decreases. */
    private void raiseVersion(int entryVersion) {
        int before = context.version();
        if (before < ClusterVersions.EQUAL_REPLICAS && entryVersion >= ClusterVersions.EQUAL_REPLICAS) {
            migration.begin();
        }
        if (before < ClusterVersions.UNIQUE_ITEM_IDS && entryVersion >= ClusterVersions.UNIQUE_ITEM_IDS) {
            context.useItemId(context.revision()); // the state may have been restored under an earlier version
        }
        if (before < ClusterVersions.QUOTAS && entryVersion >= ClusterVersions.QUOTAS) {
            context.usage().beginCount();
        }
        context.meta().setVersion(Math.max(context.meta().getVersion(), entryVersion));
        rows.setVersion(context.version());
        context.usage().watchRows();
    }

    /** Removes this entry's share of the unreachable rows, of the history and of the feeds. */
    private void removeUnreachable() {
        long max = context.budget().removal(rows.work());
        context.limitWork(max);
        context.deferred().remove(max);
        context.limitWork(max);
        context.garbage().collect();
        context.sweeps().sweep();
        context.events().seal();
        history.update();
        context.feeds().endOverdue();
        context.requestKeys().endOverdue();
    }

    private void apply(LogItem item, long term) {
        switch (item.getItemCase()) {
            case COMMAND -> apply(item.getCommand());
            case OPEN ->
                context.attempt("open session", () -> context.sessions().open(item.getOpen()));
            case CLOSE ->
                end(
                        item.getClose().getSession(),
                        SessionEnded.Reason.CLOSED,
                        item.getClose().getKeptTagsList());
            case EXPIRE -> expire(item.getExpire(), term);
            case MARK -> context.result().addMark();
            case REQUEST -> apply(item.getRequest());
            case ACKNOWLEDGE ->
                context.replies()
                        .acknowledge(
                                new SessionId(item.getAcknowledge().getSession()),
                                item.getAcknowledge().getSequencesList());
            case COLLECT ->
                context.attempt(
                        "begin garbage collection", () -> context.garbage().begin(item.getCollect()));
            case ITEM_NOT_SET -> throw LogEntryParser.unknownItem(context.index());
        }
        context.access().settle();
        context.feeds().settle();
        context.events().seal();
        rows.actFor(0);
    }

    private void apply(SessionCommand item) {
        SessionId session = new SessionId(item.getSession());
        Command command = item.getCommand();
        SessionRow row = Sessions.find(context.rows(), session);
        if (row == null) {
            context.result().addCompletion(session, command.getSequence(), sessionEnded(session));
            return;
        }
        rows.actFor(row.getUser());
        if (!skippedSessions.isEmpty() && skippedSessions.contains(session.value())) {
            context.replies().acknowledge(session, command.getAcknowledgedList());
            return;
        }
        if (!context.replies().admit(session, row, command)) {
            return;
        }
        Outcome repeated = context.requestKeys().repeated(session, row, command);
        if (repeated != null) {
            context.requestKeys().noteRemoval(session, command, Outcome.getDefaultInstance());
            context.result().addCompletion(session, command.getSequence(), repeated);
            return;
        }
        context.usage().settle(); // earlier changes must not count as growth of this command
        context.beginCommand(session, command.getSequence(), command.getGuardsList());
        countParts(command);
        if (NameLookup.isNeededFor(command)) {
            item = resolve(new Caller(row.getUser(), session.value()), item);
        }
        long revision = context.nextRevision(); // a grant that the command leads to has a later one
        CommandOutcome refusal = context.replies().refusal(session, command);
        CommandOutcome outcome = refusal != null ? refusal : attempt(new Caller(row.getUser(), session.value()), item);
        if (Sessions.isForCalls(row)) {
            context.requestKeys().applied(row, item.getCommand(), outcome, revision);
        } else {
            context.replies().storeAdmitted(session, command.getSequence(), outcome, revision);
        }
        context.endCommand();
    }

    /** Opens the object if the command asks for that. Returns the item with ids for its names, or with a refusal. */
    private SessionCommand resolve(Caller caller, SessionCommand item) {
        Command command = item.getCommand();
        Refusal refusal = null;
        if (command.hasOpening()) {
            context.nextRevision();
            Command.Builder open = Command.newBuilder()
                    .addAllGuards(command.getGuardsList())
                    .setOpen(OpenObject.newBuilder().setName(command.getName()).setParameters(command.getOpening()));
            if (attempt(caller, item.toBuilder().setCommand(open).build()) instanceof CommandOutcome.Refused refused) {
                refusal = refused.refusal();
            }
        }
        NameLookup names = new NameLookup(rows, policy(), caller.user());
        Command resolved = names.resolve(command);
        refusal = refusal != null ? refusal : names.refusal();
        return item.toBuilder()
                .setCommand(
                        refusal == null
                                ? resolved
                                : command.toBuilder().setRefused(refusal).build())
                .build();
    }

    /** Counts the work to check and compare the values of a command, which it has even if it stores none. */
    private void countParts(Command command) {
        if (context.version() >= ClusterVersions.COUNTED_PARTS && command.getSerializedSize() >= COUNTED_BYTES) {
            rows.spend(ValueParts.in(command) / PARTS_PER_UNIT);
        }
    }

    private void apply(UserRequest request) {
        context.usage().completeSums(); // a new quota needs them
        long revision = context.nextRevision();
        EntryContext.Savepoint savepoint = context.savepoint();
        CommandOutcome outcome;
        try {
            outcome = switch (request.getRequestCase()) {
                case ACCESS -> context.access().change(request.getUser(), request.getAccess());
                case QUOTA -> {
                    Refusal refusal = context.usage().quotas().change(policy(), request.getUser(), request.getQuota());
                    yield refusal == null ? CommandOutcome.acknowledged() : new CommandOutcome.Refused(refusal);
                }
                case FORCE_RELEASE, REQUEST_NOT_SET ->
                    run(new Caller(request.getUser(), 0), forcedRelease(request.getForceRelease()));
            };
        } catch (StoreException e) {
            throw e;
        } catch (RuntimeException e) {
            context.undo(savepoint, "request of user " + request.getUser(), e);
            outcome = context.fault();
        }
        context.result().addRequest(request.getId(), Replies.toMessage(outcome, revision));
        context.access().resume();
    }

    private static Command forcedRelease(Guard grant) {
        return Command.newBuilder()
                .addGuards(grant)
                .setLock(LockCommand.newBuilder()
                        .setObject(grant.getLock())
                        .setForceRelease(LockForceRelease.getDefaultInstance()))
                .build();
    }

    private static Outcome sessionEnded(SessionId session) {
        Refusal ended = Refusal.newBuilder()
                .setCode(RefusalCode.SESSION_ENDED)
                .setDetail("The " + session + " has ended. Open a new one.")
                .build();
        return Outcome.newBuilder().setRefused(ended).build();
    }

    /** Checks the rights and the guards of a command, and applies it. */
    private CommandOutcome run(Caller caller, Command command) {
        try {
            context.access().settle(); // acknowledgements and earlier tasks may have changed the handles
            Call<ApplyContext, CommandOutcome> call = context.kinds().describe(command);
            CommandOutcome denied = context.access().begin(caller, command, call);
            if (denied != null) {
                return denied;
            }
            CommandOutcome refusal = context.guards().refusal(command.getGuardsList());
            if (refusal == null && command.getRetainResults()) {
                refusal = context.sessions().handleRefusal();
                context.handles().setRetainsResults(true);
            }
            return refusal != null ? refusal : call.machine().apply(context);
        } finally {
            context.handles().setRetainsResults(false);
            context.access().end();
        }
    }

    private CommandOutcome attempt(Caller caller, SessionCommand item) {
        EntryContext.Savepoint savepoint = context.savepoint();
        try {
            CommandOutcome outcome = run(caller, item.getCommand());
            boolean succeeded = outcome instanceof CommandOutcome.Done done
                    && done.reply().getTransaction().getSucceeded();
            boolean onlyMoves = context.kinds().rules().onlyMoves(item.getCommand(), succeeded);
            Refusal refusal = !item.getLowDisk().isEmpty() && Feeds.isCreation(context, outcome)
                    ? UsageLedger.lowDiskRefusal(item.getLowDisk()) // no quota counts a feed
                    : context.usage().charge(caller, item, onlyMoves);
            if (refusal == null) {
                return outcome;
            }
            context.rollback(savepoint);
            return context.limitReached(refusal);
        } catch (StoreException e) {
            throw e;
        } catch (RuntimeException e) {
            context.undo(savepoint, "command " + context.sequence() + " of " + context.session(), e);
            return e instanceof UnsupportedTableException ? CommandOutcome.unsupported() : context.fault();
        }
    }

    private void expire(ExpireSessions expire, long term) {
        if (expire.getTerm() != term) {
            return; // a newer leader had taken over by then, and has renewed the lease of every session
        }
        for (long session : expire.getSessionsList()) {
            end(session, SessionEnded.Reason.EXPIRED, List.of());
        }
    }

    private void end(long session, SessionEnded.Reason reason, List<Long> keptTags) {
        SessionId ending = new SessionId(session);
        context.attempt("end " + ending, () -> context.deferred().sessionEnds().begin(ending, reason, keptTags));
    }
}
