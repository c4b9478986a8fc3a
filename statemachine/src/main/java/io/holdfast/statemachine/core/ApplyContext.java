// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.core;

import com.google.protobuf.MessageLite;
import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.Guard;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.SessionEnded;
import io.holdfast.statemachine.rows.MetaRow;
import io.holdfast.statemachine.store.Rows;
import io.holdfast.statemachine.store.StoreException;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Tables;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Context of the log entry that is being applied. It carries the entry's index, term and log time, and is the only way
 * for a kind to read and write rows, to park commands, to grant waits and to arm timers.
 *
 * <p>A kernel has one context, which it uses for all entries, so that no command allocates one. Only the thread that
 * applies entries may use it.
 */
public final class ApplyContext {
    private static final Logger LOG = LoggerFactory.getLogger(ApplyContext.class);

    private final Rows rows;
    private final KindRegistry kinds;
    private final Sessions sessions = new Sessions(this);
    private final Replies replies = new Replies(this);
    private final ReturnableOutcomes returnables = new ReturnableOutcomes(this);
    private final ObjectRegistry objects = new ObjectRegistry(this);
    private final ReferenceCounts references = new ReferenceCounts(this);
    private final GarbageCollector garbage = new GarbageCollector(this);
    private final Sweeps sweeps = new Sweeps(this);
    private final WaiterQueues waiters = new WaiterQueues(this);
    private final Guards guards = new Guards(this);
    private final AccessControl access = new AccessControl(this);
    private final Timers timers = new Timers(this);
    private final DeferredWork deferred = new DeferredWork(this);
    private final Migration migration = new Migration(this);
    private final Quotas quotas = new Quotas(this);
    private final UsageLedger usage = new UsageLedger(this);
    private final UsageCount usageCount = new UsageCount(this);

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

    ApplyContext(Rows rows, KindRegistry kinds) {
        this.rows = rows;
        this.kinds = kinds;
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
        workLimit = entryBudget.items();
        rows.setOfFirstRelease(entryBudget.isOfFirstRelease());
    }

    /** Writes all changes of the entry to the store, in one batch. */
    ApplyResult commit() {
        usage.settle();
        result.setWork(rows.work());
        meta.setAppliedIndex(index).setAppliedTerm(term).setLogTime(now).setRevision(revision);
        rows.upsert(Tables.META, Tables.META.key(), meta.build());
        rows.commit();
        return result;
    }

    /** Raises the cluster version to that of the entry. The version never decreases. */
    void raiseVersion(int entryVersion) {
        if (version() < ClusterVersions.EQUAL_REPLICAS && entryVersion >= ClusterVersions.EQUAL_REPLICAS) {
            migration.begin();
        }
        if (version() < ClusterVersions.UNIQUE_ITEM_IDS && entryVersion >= ClusterVersions.UNIQUE_ITEM_IDS) {
            useItemId(revision); // the state may have been restored under an earlier version
        }
        if (version() < ClusterVersions.QUOTAS && entryVersion >= ClusterVersions.QUOTAS) {
            usageCount.begin();
        }
        meta.setVersion(Math.max(meta.getVersion(), entryVersion));
        rows.setVersion(version());
        usage.watchRows();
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

    // The parts of the state.

    /** Returns the rows of the state, with the changes that the entry has made so far. */
    public Rows rows() {
        return rows;
    }

    /** Replaces the row with the id of an object as its key, and reports the change. */
    public <R extends MessageLite> void write(Table<R> table, ObjectId object, R row) {
        rows.update(table, table.key(object.value()), row);
        changed(object);
    }

    /** Reports that rows of an existing object were changed without a {@link #write}, for example only its contents. */
    public void changed(ObjectId object) {
        result.addChange(object, ObjectChange.Type.WRITTEN);
    }

    /** Reports the same as {@link #changed}, unless the object was deleted before. */
    void changedIfExists(ObjectId object) {
        if (rows.uncounted(() -> rows.get(Tables.OBJECTS, Tables.OBJECTS.key(object.value())) != null)) {
            changed(object);
        }
    }

    /** Returns a context for queries, which read the changes that the entry has made so far. */
    public ReadContext readContext() {
        return new ReadContext(rows, now, revision());
    }

    /** Returns the sessions and what they hold. */
    public Sessions sessions() {
        return sessions;
    }

    /** Returns the names of objects. */
    public ObjectRegistry objects() {
        return objects;
    }

    /** Returns the reference counts of objects. */
    public ReferenceCounts references() {
        return references;
    }

    /** Returns the contents that later entries remove. */
    public Sweeps sweeps() {
        return sweeps;
    }

    /** Returns the parked commands. */
    public WaiterQueues waiters() {
        return waiters;
    }

    /** Returns the checks of fencing tokens. */
    public Guards guards() {
        return guards;
    }

    /** Returns the checks of rights. */
    public AccessControl access() {
        return access;
    }

    /** Returns the timers, which fire in log time. */
    public Timers timers() {
        return timers;
    }

    /** Returns the outcomes whose grants return to their objects unless the client acknowledges them. */
    public ReturnableOutcomes returnables() {
        return returnables;
    }

    /** Returns the usage of objects. */
    public UsageLedger usage() {
        return usage;
    }

    Quotas quotas() {
        return quotas;
    }

    UsageCount usageCount() {
        return usageCount;
    }

    Replies replies() {
        return replies;
    }

    GarbageCollector garbage() {
        return garbage;
    }

    DeferredWork deferred() {
        return deferred;
    }

    Migration migration() {
        return migration;
    }

    /** Returns whether the rows are being migrated, so that they may still differ between replicas. */
    public boolean isMigrating() {
        return migration.isRunning();
    }

    /** Returns the machine of the kind. */
    KindMachine machine(Kind kind) {
        return kinds.of(kind);
    }

    KindRegistry kinds() {
        return kinds;
    }

    // The work of the entry.

    /**
     * Returns whether the entry has work left for the task in progress. If it has none, a later entry continues the
     * task ({@link #serveLater}). Callers do one step before they ask, so that each entry makes progress.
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

    /** Lets a later entry continue to serve the waiters of the object ({@link KindMachine#serveWaiters}). */
    public void serveLater(ObjectId object) {
        deferred.serveLater(object);
    }

    WorkBudget budget() {
        return budget;
    }

    /** Sets the total work of the entry at which {@link #mayContinue()} becomes false. */
    void limitWork(long units) {
        workLimit = units;
    }

    /** Returns the row with the counters of sessions and of received and applied items, to be changed. */
    MetaRow.Builder meta() {
        return meta;
    }

    /** Returns the result of the entry, to be completed. */
    ApplyResult result() {
        return result;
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
