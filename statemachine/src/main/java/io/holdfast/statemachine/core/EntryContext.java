// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import com.google.protobuf.MessageLite;
import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.Guard;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.SessionEnded;
import io.holdfast.statemachine.rows.MetaRow;
import io.holdfast.statemachine.store.Key;
import io.holdfast.statemachine.store.Rows;
import io.holdfast.statemachine.store.StoreException;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.usage.UsageLedger;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Log entry that is being applied: its index, term and log time, the current command, the rows with its changes, its
 * work and its result. It depends on no part of the state machine, so a part that needs no other one takes this type
 * and not {@link ApplyContext}.
 *
 * <p>A kernel has one context, which it uses for all entries, so that no command allocates one. Only the thread that
 * applies entries may use it.
 */
public abstract class EntryContext implements UsageLedger.Entry {
    private static final Logger LOG = LoggerFactory.getLogger(EntryContext.class);

    private final Rows rows;

    private long index;
    private long term;
    private long now;
    private long revision;
    private MetaRow.Builder meta = MetaRow.newBuilder();
    private ApplyResult result = new ApplyResult(0);
    private WorkBudget budget = new WorkBudget(0);
    private long workLimit;

    private @Nullable SessionId session;
    private long sequence;
    private List<Guard> commandGuards = List.of();

    EntryContext(Rows rows) {
        this.rows = rows;
    }

    /** Begins an entry, with the state that the previous entry left. */
    void begin(long entryIndex, long entryTerm, long logTime, MetaRow before, WorkBudget entryBudget) {
        index = entryIndex;
        term = entryTerm;
        now = logTime;
        revision = before.getRevision();
        meta = before.toBuilder();
        result = new ApplyResult(entryIndex);
        budget = entryBudget;
        workLimit = entryBudget.items(0);
        rows.setOfFirstRelease(entryBudget.isOfFirstRelease());
    }

    /** Writes all changes of the entry to the store, in one batch. */
    ApplyResult commit() {
        result.setWork(rows.work());
        meta.setAppliedIndex(index).setAppliedTerm(term).setLogTime(now).setRevision(revision);
        rows.upsert(Tables.META, Tables.META.key(), meta.build());
        rows.commit();
        return result;
    }

    /** Returns the cluster version. A rule that a version adds or changes applies only from that version on. */
    public int version() {
        return ClusterVersions.of(meta.getVersion());
    }

    /** Returns whether the rules of the first release apply; see {@link Rows#isOfFirstRelease}. */
    public boolean isOfFirstRelease() {
        return rows.isOfFirstRelease();
    }

    /** Returns the index of the entry. */
    public long index() {
        return index;
    }

    /** Returns the term in which the entry was appended. */
    long term() {
        return term;
    }

    /** Returns the log time of the entry, in nanoseconds. */
    public long now() {
        return now;
    }

    /** Returns the revision of the command, or of the grant, that is being applied. */
    public long revision() {
        return revision;
    }

    /** Begins a new revision, and returns it. Each command has a revision, and so has each grant to a waiter. */
    public long nextRevision() {
        return ++revision;
    }

    /** Returns the id above which the items of a new queue begin. */
    public long usedItemId() {
        return meta.getUsedItemId();
    }

    /** Lets the items of queues that are created from now on begin above this id. A rollback does not undo it. */
    public void useItemId(long id) {
        meta.setUsedItemId(Math.max(meta.getUsedItemId(), id));
    }

    /** Returns the session whose command is being applied. */
    public SessionId session() {
        SessionId current = session;
        if (current == null) {
            throw new IllegalStateException("no command of a session is being applied");
        }
        return current;
    }

    /** Returns whether the command of a session is being applied. */
    boolean isInCommand() {
        return session != null;
    }

    /** Returns the sequence of the command that is being applied. */
    long sequence() {
        return sequence;
    }

    /** Returns the guards of the command that is being applied. */
    List<Guard> commandGuards() {
        return commandGuards;
    }

    void beginCommand(SessionId commandOf, long commandSequence, List<Guard> guardsOfCommand) {
        session = commandOf;
        sequence = commandSequence;
        commandGuards = guardsOfCommand;
    }

    void endCommand() {
        session = null;
        sequence = 0;
        commandGuards = List.of();
    }

    // The rows.

    /** Returns the rows of the state, with the changes that the entry has made so far. */
    @Override
    public Rows rows() {
        return rows;
    }

    /** Replaces the row with the id of an object as its key. */
    public <R extends MessageLite> void write(Table<R> table, ObjectId object, R row) {
        rows.update(table, table.key(object.value()), row);
    }

    /** Returns a context for queries, which read the changes that the entry has made so far. */
    public ReadContext readContext() {
        return new ReadContext(rows, now, revision());
    }

    /** Returns whether the rows are being migrated, so that they may still differ between replicas. */
    public boolean isMigrating() {
        return !meta.getMigrateFrom().isEmpty();
    }

    /** Returns whether the migration will still visit the row with this key, if it exists then. */
    boolean isAheadOfMigration(Key key) {
        return isMigrating() && key.compareTo(Key.of(meta.getMigrateFrom())) >= 0;
    }

    // The work of the entry.

    /**
     * Returns whether the entry has work left for the task in progress. If it has none, a later entry continues the
     * task ({@link ApplyContext#serveLater}). Callers do one step before they ask, so that each entry makes progress.
     */
    public boolean mayContinue() {
        return rows.work() < workLimit;
    }

    /**
     * Returns the number of rows, 1 to {@code max}, that the work left suffices for at {@code unitsPerRow} units each.
     */
    public int affordableRows(int unitsPerRow, int max) {
        return (int) Math.max(1, Math.min(max, (workLimit - rows.work()) / unitsPerRow));
    }

    WorkBudget budget() {
        return budget;
    }

    long workLimit() {
        return workLimit;
    }

    /** Sets the total work of the entry at which {@link #mayContinue()} becomes false. */
    void limitWork(long units) {
        workLimit = units;
    }

    /** Returns the row with the counters of sessions and of received and applied items, to be changed. */
    @Override
    public MetaRow.Builder meta() {
        return meta;
    }

    /** Returns the result of the entry, to be completed. */
    ApplyResult result() {
        return result;
    }

    /** Counts a refusal by a limit for the metrics, and returns it as an outcome. */
    public CommandOutcome limitReached(Refusal refusal) {
        result.addLimitReached(refusal.getBound());
        return new CommandOutcome.Refused(refusal);
    }

    void sessionOpened(SessionId opened) {
        meta.setSessions(meta.getSessions() + 1);
        result.addOpened(opened);
    }

    void sessionEnded(SessionId ended, SessionEnded.Reason reason) {
        meta.setSessions(meta.getSessions() - 1);
        result.addEnded(ended, reason);
    }

    // Faults.

    /** Point of an entry to which {@link #rollback} returns. */
    public static final class Savepoint {
        private final int rows;
        private final ApplyResult.Savepoint result;

        private Savepoint(int rows, ApplyResult.Savepoint result) {
            this.rows = rows;
            this.result = result;
        }
    }

    /** Returns the current point of the entry. It is valid until the end of the item. */
    public Savepoint savepoint() {
        return new Savepoint(rows.mark(), result.savepoint());
    }

    /** Undoes all changes since the savepoint, because of a fault that occurs on every node alike. */
    void undo(Savepoint savepoint, String task, RuntimeException fault) {
        LOG.error("fault in the state machine, changes undone index={} task={}", index, task, fault);
        rollback(savepoint);
    }

    /** Undoes all changes since the savepoint. */
    public void rollback(Savepoint savepoint) {
        rows.rollback(savepoint.rows);
        result.rollback(savepoint.result);
    }

    /** Returns the outcome of a command that met a fault. */
    public CommandOutcome fault() {
        return CommandOutcome.refused(
                RefusalCode.INTERNAL,
                "The server met a fault in this command, and undid its changes. The nodes' logs describe the fault at index "
                        + index + ".");
    }

    /**
     * Runs a part of the entry. If the part throws an unexpected exception, which it does on every node alike, only its
     * own changes are undone.
     *
     * @param task names the part in the log of the node
     * @return whether the part was applied
     */
    @Override
    public boolean attempt(String task, Runnable part) {
        Savepoint savepoint = savepoint();
        try {
            part.run();
            return true;
        } catch (StoreException e) {
            throw e;
        } catch (RuntimeException e) {
            undo(savepoint, task, e);
            return false;
        }
    }
}
