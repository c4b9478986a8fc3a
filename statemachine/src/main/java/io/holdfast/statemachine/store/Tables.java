// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.store;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.v1.AccessRules;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.protocol.v1.PrefixQuota;
import io.holdfast.statemachine.rows.BacklogRow;
import io.holdfast.statemachine.rows.BarrierRoundRow;
import io.holdfast.statemachine.rows.BarrierRow;
import io.holdfast.statemachine.rows.ChargeRow;
import io.holdfast.statemachine.rows.ConditionRow;
import io.holdfast.statemachine.rows.EventRow;
import io.holdfast.statemachine.rows.FeedRow;
import io.holdfast.statemachine.rows.GarbageMarkRow;
import io.holdfast.statemachine.rows.GarbagePendingRow;
import io.holdfast.statemachine.rows.GarbageRow;
import io.holdfast.statemachine.rows.HandleRow;
import io.holdfast.statemachine.rows.HistoryAccountRow;
import io.holdfast.statemachine.rows.HistoryHeadRow;
import io.holdfast.statemachine.rows.HistoryLinkRow;
import io.holdfast.statemachine.rows.HistoryRow;
import io.holdfast.statemachine.rows.HoldingRow;
import io.holdfast.statemachine.rows.LockRow;
import io.holdfast.statemachine.rows.MetaRow;
import io.holdfast.statemachine.rows.NameRow;
import io.holdfast.statemachine.rows.ObjectRow;
import io.holdfast.statemachine.rows.OwnerWaitRow;
import io.holdfast.statemachine.rows.ParkedRow;
import io.holdfast.statemachine.rows.QueueRow;
import io.holdfast.statemachine.rows.ReadTokenRow;
import io.holdfast.statemachine.rows.RequestLinkRow;
import io.holdfast.statemachine.rows.RequestRow;
import io.holdfast.statemachine.rows.RevocationRow;
import io.holdfast.statemachine.rows.SemaphoreHolderRow;
import io.holdfast.statemachine.rows.ServedRow;
import io.holdfast.statemachine.rows.SessionEndRow;
import io.holdfast.statemachine.rows.SessionRemainsRow;
import io.holdfast.statemachine.rows.SessionRow;
import io.holdfast.statemachine.rows.SweepRow;
import io.holdfast.statemachine.rows.TimerRow;
import io.holdfast.statemachine.rows.UsageGroupRow;
import io.holdfast.statemachine.rows.UsageRow;
import io.holdfast.statemachine.rows.ValueRow;
import io.holdfast.statemachine.rows.WaiterRow;
import io.holdfast.statemachine.store.Table.Buffering;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The tables that the kernel reads: its own, and those of kinds that guards, rights and the migration need. A kind
 * declares its other tables in its package. The comment of each table shows its key and the message type of its rows.
 */
public final class Tables {
    private static final List<Table<?>> ALL = new ArrayList<>();

    /** Index, log time, revision and counters of the state: {@code [] -> MetaRow}. */
    public static final Table<MetaRow> META = table(1, "META", MetaRow.parser());
    /** Open and ending sessions: {@code session -> SessionRow}. */
    public static final Table<SessionRow> SESSIONS = table(2, "SESSIONS", SessionRow.parser());
    /** Outcomes that clients have not acknowledged: {@code session | sequence -> Outcome}. */
    public static final Table<Outcome> REPLIES = add(Table.of(3, "REPLIES", Outcome.parser(), ClusterVersions.FIRST)
            .with(KernelUsage.OUTCOME, RowWeight.mixed(), Buffering.FIFO));
    /** Waiters by the command that waits: {@code session | sequence -> ParkedRow}. */
    public static final Table<ParkedRow> PARKED = table(4, "PARKED", ParkedRow.parser());
    /** Objects of which a session holds something: {@code session | object -> HoldingRow}. */
    public static final Table<HoldingRow> HOLDINGS = table(5, "HOLDINGS", HoldingRow.parser());
    /** Objects of all kinds: {@code object -> ObjectRow}. */
    public static final Table<ObjectRow> OBJECTS =
            table(6, "OBJECTS", ObjectRow.parser(), KernelUsage.OBJECT, RowWeight.flat());
    /** Names of objects: {@code name -> NameRow}. */
    public static final Table<NameRow> NAMES = table(7, "NAMES", NameRow.parser());
    /** Parked commands; the ticket is the revision of the command: {@code object | ticket -> WaiterRow}. */
    public static final Table<WaiterRow> WAITERS =
            table(8, "WAITERS", WaiterRow.parser(), KernelUsage.WAITER, RowWeight.mixed());
    /** Timers in the order in which they fire: {@code deadline | object | ticket -> TimerRow}. */
    public static final Table<TimerRow> TIMERS = table(9, "TIMERS", TimerRow.parser());
    /** Contents that no object has any more: {@code Contents | number -> SweepRow}. */
    public static final Table<SweepRow> SWEEPS = table(10, "SWEEPS", SweepRow.parser());

    /** Waits of an owner, to detect deadlocks: {@code session | tag | ticket -> OwnerWaitRow}. */
    public static final Table<OwnerWaitRow> OWNER_WAITS = table(11, "OWNER_WAITS", OwnerWaitRow.parser());
    /** Handles of sessions to anonymous objects: {@code session | object -> HandleRow}. */
    public static final Table<HandleRow> HANDLES = table(12, "HANDLES", HandleRow.parser());

    /** Objects that the garbage collector has reached: {@code object -> GarbageMarkRow}. */
    public static final Table<GarbageMarkRow> GC_MARKS = table(13, "GC_MARKS", GarbageMarkRow.parser());
    /**
     * Reached objects that the garbage collector has not traced yet, in the order in which it reached them: {@code
     * place -> GarbagePendingRow}.
     */
    public static final Table<GarbagePendingRow> GC_PENDING = table(14, "GC_PENDING", GarbagePendingRow.parser());
    /** Garbage collection that is running: {@code [] -> GarbageRow}. */
    public static final Table<GarbageRow> GC = table(15, "GC", GarbageRow.parser());

    /** Items of log entries that are not applied yet, in their order: {@code number -> BacklogRow}. */
    public static final Table<BacklogRow> BACKLOG =
            add(Table.of(16, "BACKLOG", BacklogRow.parser(), ClusterVersions.FIRST)
                    .with(RowUsage.none(), RowWeight.mixed(), Buffering.BRIEF));
    /** Sessions that are ending: {@code session -> SessionEndRow}. */
    public static final Table<SessionEndRow> SESSION_ENDS = table(17, "SESSION_ENDS", SessionEndRow.parser());
    /** Ended sessions with handles or outcomes that are not removed yet: {@code session -> SessionRemainsRow}. */
    public static final Table<SessionRemainsRow> SESSION_REMAINS =
            table(18, "SESSION_REMAINS", SessionRemainsRow.parser());
    /** Objects with waiters that later entries serve: {@code object -> ServedRow}. */
    public static final Table<ServedRow> SERVED = table(19, "SERVED", ServedRow.parser());

    /** Locks, RLocks and the locks of keys ({@link KeyLocks}): {@code object -> LockRow}. */
    public static final Table<LockRow> LOCKS = table(
            20,
            "LOCKS",
            LockRow.parser(),
            RowUsage.none(),
            RowWeight.ofAll(lock -> lock.hasProclaimed() ? List.of(lock.getProclaimed()) : List.of()));
    /** Events: {@code object -> EventRow}. */
    public static final Table<EventRow> EVENTS = table(21, "EVENTS", EventRow.parser());
    /** Permits that sessions hold: {@code object | session -> SemaphoreHolderRow}. */
    public static final Table<SemaphoreHolderRow> SEMAPHORE_HOLDERS =
            table(27, "SEMAPHORE_HOLDERS", SemaphoreHolderRow.parser());
    /** Conditions: {@code object -> ConditionRow}. */
    public static final Table<ConditionRow> CONDITIONS = table(28, "CONDITIONS", ConditionRow.parser());
    /** Barriers: {@code object -> BarrierRow}. */
    public static final Table<BarrierRow> BARRIERS = table(29, "BARRIERS", BarrierRow.parser());
    /** Queues: {@code object -> QueueRow}. */
    public static final Table<QueueRow> QUEUES = table(
            30,
            "QUEUES",
            QueueRow.parser(),
            RowUsage.naming(7, List.of(QueueRow::getContents, QueueRow::getDeliveries)),
            RowWeight.flat());

    /** Rounds of barriers that have not passed: {@code rounds | round -> BarrierRoundRow}. */
    public static final Table<BarrierRoundRow> BARRIER_ROUNDS = table(41, "BARRIER_ROUNDS", BarrierRoundRow.parser());

    /** Large outcomes; their rows in REPLIES are empty: {@code session | sequence -> Outcome}. */
    public static final Table<Outcome> LARGE_REPLIES =
            table(42, "LARGE_REPLIES", Outcome.parser(), RowUsage.none(), RowWeight.mixed());

    /** Users, roles and tokens: {@code [] -> AccessRules}. */
    public static final Table<AccessRules> ACCESS =
            table(44, "ACCESS", AccessRules.parser(), ClusterVersions.ACCESS_CONTROL);

    /** Running search for waits that have lost their right: {@code [] -> RevocationRow}. */
    public static final Table<RevocationRow> REVOCATION =
            table(45, "REVOCATION", RevocationRow.parser(), ClusterVersions.ACCESS_CONTROL);

    /** Timers that have a user: {@code user | deadline | object | ticket -> TimerRow}, which is empty. */
    public static final Table<TimerRow> USER_TIMERS =
            table(46, "USER_TIMERS", TimerRow.parser(), ClusterVersions.FAIR_TIMERS);

    /** Commands with request keys: {@code user | request key -> RequestRow}. */
    public static final Table<RequestRow> REQUESTS =
            add(Table.of(47, "REQUESTS", RequestRow.parser(), ClusterVersions.CALLS)
                    .with(RowUsage.none(), RowWeight.flat(), Buffering.UNCACHED));

    /** Such commands that wait: {@code session | sequence -> RequestLinkRow}. */
    public static final Table<RequestLinkRow> REQUEST_WAITS =
            table(48, "REQUEST_WAITS", RequestLinkRow.parser(), ClusterVersions.CALLS);

    /** The others, in the order of their outcomes: {@code number -> RequestLinkRow}. */
    public static final Table<RequestLinkRow> REQUEST_ENDS =
            table(49, "REQUEST_ENDS", RequestLinkRow.parser(), ClusterVersions.CALLS);

    /** Size of the rows of REQUESTS: {@code user -> UsageRow}. */
    public static final Table<UsageRow> REQUEST_USAGE =
            table(50, "REQUEST_USAGE", UsageRow.parser(), ClusterVersions.CALLS);

    /** Usage of an object or of its contents: {@code object or contents | part -> ChargeRow}. */
    public static final Table<ChargeRow> CHARGES = table(60, "CHARGES", ChargeRow.parser(), ClusterVersions.QUOTAS);
    /** Groups of anonymous objects that count under the same name: {@code object -> UsageGroupRow}. */
    public static final Table<UsageGroupRow> USAGE_GROUPS =
            table(61, "USAGE_GROUPS", UsageGroupRow.parser(), ClusterVersions.QUOTAS);
    /** Usage that counts under a name: {@code name -> UsageRow}. */
    public static final Table<UsageRow> NAME_USAGE = table(62, "NAME_USAGE", UsageRow.parser(), ClusterVersions.QUOTAS);
    /** Usage of all names, of first segments and of prefixes with quotas: {@code prefix -> UsageRow}. */
    public static final Table<UsageRow> PREFIX_USAGE =
            table(63, "PREFIX_USAGE", UsageRow.parser(), ClusterVersions.QUOTAS);
    /** Quotas: {@code prefix -> PrefixQuota}. */
    public static final Table<PrefixQuota> QUOTAS = table(64, "QUOTAS", PrefixQuota.parser(), ClusterVersions.QUOTAS);
    /** Outcomes that the sessions of a user have not acknowledged: {@code user -> UsageRow}. */
    public static final Table<UsageRow> OUTCOME_USAGE =
            table(65, "OUTCOME_USAGE", UsageRow.parser(), ClusterVersions.QUOTAS);

    /** Names and prefixes whose events are kept: {@code 0 for a name or 1 for a prefix | text -> FeedRow}. */
    public static final Table<FeedRow> FEEDS = table(70, "FEEDS", FeedRow.parser(), ClusterVersions.WATCHES);
    /** Batches of events: {@code revision of the row before it -> HistoryRow}. */
    public static final Table<HistoryRow> HISTORY =
            add(Table.of(71, "HISTORY", HistoryRow.parser(), ClusterVersions.WATCHES)
                    .with(RowUsage.none(), RowWeight.flat(), Buffering.UNCACHED));
    /** Bounds and size of HISTORY: {@code [] -> HistoryHeadRow}. */
    public static final Table<HistoryHeadRow> HISTORY_HEAD =
            table(72, "HISTORY_HEAD", HistoryHeadRow.parser(), ClusterVersions.WATCHES);
    /** Shares of HISTORY: {@code account -> HistoryAccountRow}. */
    public static final Table<HistoryAccountRow> HISTORY_ACCOUNTS =
            table(73, "HISTORY_ACCOUNTS", HistoryAccountRow.parser(), ClusterVersions.FAIR_HISTORY);
    /** Links between the rows of an account: {@code revision of the earlier row -> HistoryLinkRow}. */
    public static final Table<HistoryLinkRow> HISTORY_LINKS =
            add(Table.of(74, "HISTORY_LINKS", HistoryLinkRow.parser(), ClusterVersions.FAIR_HISTORY)
                    .with(RowUsage.none(), RowWeight.flat(), Buffering.UNCACHED));
    /** Tokens of the readers of read/write locks: {@code read grants | token -> ReadTokenRow}. */
    public static final Table<ReadTokenRow> READ_TOKENS =
            table(87, "READ_TOKENS", ReadTokenRow.parser(), ClusterVersions.READ_WRITE_LOCKS);

    /** Attachments, and contents of Values that store any value: {@code object | slot -> ValueRow}. */
    public static final Table<ValueRow> SINGLE_VALUES =
            add(Table.of(90, "SINGLE_VALUES", ValueRow.parser(), ClusterVersions.ANY_VALUES)
                    .with(
                            RowUsage.of(15, RowUsage.OWN, (key, row) -> RowUsage.element(row.getValue())),
                            RowWeight.of(ValueRow::getValue),
                            Buffering.CACHED));

    private Tables() {}

    /** Returns the tables of this class. {@code Kinds.tables} returns all tables of the store. */
    public static List<Table<?>> declared() {
        return Collections.unmodifiableList(ALL);
    }

    private static <R extends MessageLite> Table<R> table(int prefix, String name, Parser<R> parser) {
        return table(prefix, name, parser, ClusterVersions.FIRST);
    }

    private static <R extends MessageLite> Table<R> table(int prefix, String name, Parser<R> parser, int since) {
        return add(Table.withoutValues(prefix, name, parser, since));
    }

    private static <R extends MessageLite> Table<R> table(
            int prefix, String name, Parser<R> parser, RowUsage<R> usage, RowWeight<R> weight) {
        return add(Table.of(prefix, name, parser, ClusterVersions.FIRST).with(usage, weight, Buffering.CACHED));
    }

    private static <R extends MessageLite> Table<R> add(Table<R> table) {
        ALL.add(table);
        return table;
    }
}
