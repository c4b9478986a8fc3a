// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine.world;

import static io.holdfast.statemachine.world.Violation.unless;

import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.Kind;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.protocol.v1.Transaction;
import io.holdfast.statemachine.Kernel;
import io.holdfast.statemachine.Kinds;
import io.holdfast.statemachine.Script;
import io.holdfast.statemachine.access.Caller;
import io.holdfast.statemachine.core.ApplyListener;
import io.holdfast.statemachine.core.ApplyResult;
import io.holdfast.statemachine.core.EntryApplier;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.log.LogEntry;
import io.holdfast.statemachine.log.LogItem;
import io.holdfast.statemachine.log.SessionCommand;
import io.holdfast.statemachine.rows.MetaRow;
import io.holdfast.statemachine.store.MemoryStore;
import io.holdfast.statemachine.store.Rows;
import io.holdfast.statemachine.store.SnapshotView;
import io.holdfast.statemachine.store.StateDigest;
import io.holdfast.statemachine.store.Table;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Simulation with a seed. Its clients send, resend, time out, cancel, close and crash, and its clock jumps. Its log is
 * replayed, and its state is stored and restored at random positions, also between the steps of work that takes several
 * entries. Each step is one entry of the log. After each step all {@link Invariant}s must hold; otherwise a {@link
 * Violation} is thrown.
 *
 * <p>Two classes check each step. The {@link WorldModel} computes the expected outcomes, their order, and the expected
 * state. It follows SEMANTICS.md, and shares no code with the machines. {@link RowsCheck} compares the rows of the
 * store with each other and with the model.
 */
public final class World {
    /** Maximum number of empty entries until no work is left, however small their budgets are. */
    private static final int LONGEST = 20_000;
    /** Maximum number of rows that one step of a world changes, and of bytes that it writes. */
    private static final int STEP_ROWS = 90;

    private static final int STEP_BYTES = 40_000;
    /** Maximum number of waits that end in the first steps of an entry's parts, which need no budget. */
    private static final int STEP_WAITS = 10;

    private static final int FEW_CANDIDATES = 6;
    private static final int FEW_ITEMS = 12;

    /** Tables that have rows while work is left for later entries. */
    private static final List<Table<?>> UNFINISHED =
            List.of(Tables.BACKLOG, Tables.SESSION_ENDS, Tables.SERVED, Tables.SESSION_REMAINS, Tables.SWEEPS);

    private final SeededRandom random;
    private final WorldModel world = new WorldModel();
    private final EntryReplay reader = new EntryReplay(world);
    private final RowsCheck rowsCheck = new RowsCheck(world);
    private final EventMirror mirror = new EventMirror(world);
    /** Revisions at the positions of the current entry, by the number of applied items. */
    private final Map<Long, Long> revisions = new TreeMap<>();

    private final Watchers watchers;
    private final TrafficGenerator traffic;
    private final List<Replica.Logged> log = new ArrayList<>();
    private final List<Asked> asked = new ArrayList<>();
    private final ArrayDeque<LogItem> unapplied = new ArrayDeque<>();
    private final RecordingStore store = new RecordingStore(new MemoryStore());
    private final Kernel kernel = new Kernel(store);
    private Replica follower;
    private EntryProgress places = new EntryProgress(true, this::progress, count -> {});
    private long received;
    private @Nullable FaultLog faults;

    /** Query, with its answer and the number of items that were applied before it. */
    private record Asked(long count, long object, Query query, Answer answer) {}

    public World(long seed) {
        random = new SeededRandom(seed);
        traffic = new TrafficGenerator(random, world, KindChoice.of(seed));
        watchers = new Watchers(new SeededRandom(seed), world.feeds);
        follower = new Replica(log, new MemoryStore(), new SeededRandom(seed));
        store.onLook(() -> places.timersFired(), () -> places.endsDone());
    }

    /** Runs that number of steps, and ends the world. Throws a {@link Violation} if an invariant is violated. */
    public void run(int steps) {
        try (FaultLog met = new FaultLog()) {
            faults = met;
            for (int step = 0; step < steps; step++) {
                step(traffic.next());
                disturb(steps);
            }
            end();
        }
    }

    /**
     * Returns the name of the invariant that is violated within that number of steps; an empty string if none is. The
     * caller may have another class loader.
     */
    public static String violated(long seed, int steps) {
        return new World(seed).violated(steps);
    }

    private String violated(int steps) {
        try {
            run(steps);
            return "";
        } catch (Violation violation) {
            return violation.invariant().name();
        }
    }

    /** Returns the log of the first world from that seed on that has crowds and small budgets. It does not end. */
    static List<Replica.Logged> crowdedLog(long seed, int steps) {
        World world = new World(seed);
        if (!world.traffic.isCrowded()) {
            return crowdedLog(seed + 1, steps);
        }
        for (int step = 0; step < steps; step++) {
            world.step(world.traffic.next());
        }
        return world.log;
    }

    /** World whose entries limit their work. Worlds of other seeds rarely do so, and are skipped. */
    public static final class Limited {
        private Limited() {}

        /**
         * Returns the same as {@link World#violated(long, int)}; an empty string if the world of that seed is skipped.
         */
        public static String violated(long seed, int steps) {
            World world = new World(seed);
            return world.traffic.limitsWork() ? world.violated(steps) : "";
        }
    }

    /** Returns whether the next entry reaches all deferred tasks, instead of those that the last one has left out. */
    private boolean beginsWithTheFirstTasks() {
        MetaRow meta = EntryApplier.meta(new SnapshotView(store.rows));
        return meta.getNextEnding() == 0 && meta.getNextServed() == 0;
    }

    /** Returns whether each task of the entry must be complete at its end. Items share the budget equally. */
    private boolean hasWorkForAll(LogEntry entry) {
        return entry.getWork() == 0
                && unapplied.size() + entry.getItemsCount() <= FEW_ITEMS
                && areListsShort(entry)
                && areCandidatesFew(entry)
                && beginsWithTheFirstTasks();
    }

    private void step(LogEntry entry) {
        long index = kernel.appliedIndex() + 1;
        ApplyResult applied;
        asked.clear();
        revisions.clear();
        places = new EntryProgress(hasWorkForAll(entry), this::progress, this::checkAsked);
        try {
            applied = kernel.apply(index, world.term, entry, listener());
        } catch (Violation violation) {
            throw violation;
        } catch (RuntimeException e) {
            throw new Violation(Invariant.NO_FAULT, "entry " + index + " failed: " + e, e);
        }
        log.add(Replica.Logged.of(world.term, entry, applied));
        received += entry.getItemsCount();
        if (faults != null) {
            faults.check();
        }
        View after = new SnapshotView(store.rows);
        places.end(after);
        mirror.add(applied.batches());
        reader.read(entry, applied, places, after, kernel.revision());
        unless(
                kernel.logTime() == world.now(),
                Invariant.TIMERS,
                "log time is %s, not %s",
                kernel.logTime(),
                world.now());
        checkBounds(entry, applied);
        rowsCheck.touched(store);
        unless(
                world.waits.alarms.isEmpty()
                        || kernel.earliestTimer() <= world.waits.alarms.first().deadline(),
                Invariant.TIMERS,
                "the earliest timer is reported at %s, after %s",
                kernel.earliestTimer(),
                world.waits.alarms);
        checkWatches(applied);
        traffic.deliver(applied);
        readAsALeader();
    }

    private void checkWatches(ApplyResult applied) {
        mirror.reach(kernel.revision());
        applied.batches().forEach(batch -> world.feeds.addBatch(batch.revision()));
        world.feeds.endEntry(kernel.history(), places.hasWorkForAll());
        mirror.endEntry();
        watchers.step(applied.batches(), kernel, follower.kernel());
    }

    /** Returns whether all lists are so short that no command to them takes several entries. */
    private boolean areListsShort(LogEntry entry) {
        long repeats = entry.getItemsList().stream()
                .filter(item -> item.getCommand().getCommand().getList().hasRepeat())
                .count();
        return world.objects().stream()
                .noneMatch(object -> object.elements() << Math.min(2 * repeats, 40) > Limits.LIST_PIECE);
    }

    /** Returns whether an item has work to end all campaigns. Their values make the rows of waiters large. */
    private boolean areCandidatesFew(LogEntry entry) {
        long added = entry.getItemsList().stream()
                .filter(item -> item.getCommand().getCommand().getElection().hasCampaign())
                .count();
        return added
                        + world.objects().stream()
                                .filter(object -> object.kind == Kind.KIND_ELECTION)
                                .mapToLong(object -> object.queue.size())
                                .sum()
                <= FEW_CANDIDATES;
    }

    /** Reads rows between entries, as the gateway of the leader does. The followers do not. */
    private void readAsALeader() {
        kernel.view().scan(Tables.SESSIONS, Tables.SESSIONS.key(), Integer.MAX_VALUE);
    }

    /** Returns the rows of the current entry. Reads from it do not count as work. */
    private ProgressSnapshot progress() {
        return new ProgressSnapshot(((Rows) kernel.view()).copy(store.before));
    }

    /** Returns a listener that queries the state at each position of an entry. */
    private ApplyListener listener() {
        long first = received;
        return (position, context) -> {
            places.applied(first + position);
            revisions.put(first + position, context.revision());
            ask(first + position, context);
        };
    }

    /**
     * Checks that an entry does not exceed its budget by more than one step, and that it stores one row per remaining
     * item.
     */
    private void checkBounds(LogEntry entry, ApplyResult applied) {
        unapplied.addAll(entry.getItemsList());
        int waits = applied.completions().size();
        Command last = Command.getDefaultInstance(); // only the last item may exceed the budget
        for (; unapplied.size() > applied.backlog(); waits--) {
            last = unapplied.remove().getCommand().getCommand();
        }
        int steps = last.getTransaction().getThenCount() + last.getTransaction().getOtherwiseCount();
        unless(
                entry.getWork() == 0 || waits <= STEP_WAITS + 2 * steps + entry.getWork() / 10,
                Invariant.BOUNDED,
                "an entry of work %s has ended %s waits",
                entry.getWork(),
                waits);
        int stepRows = STEP_ROWS + furtherRows(last);
        unless(
                entry.getWork() == 0
                        || (store.changedRows <= stepRows + entry.getItemsCount() + entry.getWork() / 2
                                && store.writtenBytes
                                        <= STEP_BYTES + 2L * entry.getSerializedSize() + 64L * entry.getWork()),
                Invariant.BOUNDED,
                "an entry of work %s has changed %s rows, and written %s bytes",
                entry.getWork(),
                store.changedRows,
                store.writtenBytes);
    }

    /** Returns the rows that a command may change beyond one step: a transaction is not cut between its steps. */
    private static int furtherRows(Command command) {
        Transaction transaction = command.getTransaction();
        var nack = command.getQueue().getNack();
        var put = command.getQueue().getPut();
        // A delayed item has a further row for its ticket.
        return command.getQueue().getAck().getIdsCount()
                + (nack.getDelayNanos() == 0 ? 2 : 3) * nack.getIdsCount()
                + (put.getDelayNanos() == 0 ? 1 : 2) * put.getValuesCount()
                + Stream.concat(transaction.getThenList().stream(), transaction.getOtherwiseList().stream())
                        .mapToInt(step -> STEP_ROWS + furtherRows(step.getCommand()))
                        .sum();
    }

    private void ask(long count, ReadContext context) {
        if (!random.oneIn(5)) {
            return;
        }
        long object = world.liveObject(random);
        ObjectModel model = world.object(object);
        if (model != null) {
            Query query = model.question(random).build();
            asked.add(new Asked(count, object, query, kernel.answer(context, query, Caller.NODE)));
        }
    }

    private void checkAsked(long count) {
        mirror.reach(revisions.get(count));
        asked.stream().filter(question -> question.count() == count).forEach(this::check);
    }

    private void check(Asked asked) {
        ObjectModel model = world.object(asked.object());
        if (model == null) {
            unless(
                    asked.answer().getRefused().getCode() == RefusalCode.OBJECT_DELETED,
                    Invariant.SEMANTICS,
                    "object %s is deleted, but reported as %s",
                    asked.object(),
                    asked.answer());
        } else {
            model.checkAnswer(asked.query(), asked.answer(), world);
        }
    }

    private void disturb(int steps) {
        if (random.oneIn(60)) {
            follower.catchUp(StateDigest.of(store.rows));
        }
        if (random.oneIn(200)) {
            follower = new Replica(log, store.rows.copy(), random);
        }
        if (random.oneIn(60)) {
            rowsCheck.all(store);
        }
        if (random.oneIn(60) && !world.objects.isEmpty()) {
            ObjectModel object = world.object(world.liveObject(random));
            Query query = object.question(random).build();
            object.checkAnswer(query, kernel.answerStale(query, Caller.NODE).answer(), world);
        }
        if (random.oneIn(200)) {
            finish(random.oneIn(2) ? 1 : random.between(1, 400));
        }
        if (random.oneIn(8 * steps)) {
            replayFromScratch();
        }
    }

    private void replayFromScratch() {
        new Replica(log, new MemoryStore(), random).catchUp(StateDigest.of(store.rows));
    }

    /** Closes all sessions and deletes all objects. No rows may be left. */
    private void end() {
        finish(0);
        LogEntry.Builder close = LogEntry.newBuilder();
        world.sessions.keySet().forEach(session -> close.addItems(TrafficGenerator.close(session)));
        step(close.build());
        finish(traffic.work());
        step(LogEntry.newBuilder().addItems(TrafficGenerator.open(random)).build());
        long session = world.sessions.firstKey();
        long sequence = 0;
        for (String name : List.copyOf(world.names.keySet())) {
            step(entry(session, ++sequence, Script.deleting(name)));
        }
        finish(traffic.work());
        step(LogEntry.newBuilder().addItems(TrafficGenerator.collect(random)).build());
        finish(0);
        step(LogEntry.newBuilder().addItems(TrafficGenerator.close(session)).build());
        finish(traffic.work());
        step(LogEntry.newBuilder().setTimeNanos(world.now() + FeedModel.TTL).build());
        finish(0);
        rowsCheck.all(store);
        for (Table<?> table : Kinds.ALL.tables()) {
            int rows = kernel.view().scan(table, table.key(), Integer.MAX_VALUE).size();
            boolean stays = table == Tables.META || table == Tables.HISTORY_HEAD;
            unless(stays || rows == 0, Invariant.NOTHING_LEFT, "%s rows are left in %s", rows, table);
        }
        follower.catchUp(StateDigest.of(store.rows));
        if (random.oneIn(4)) {
            replayFromScratch();
        }
    }

    /** Applies empty entries with that budget until no work is left. Each of them must do some work. */
    private void finish(int work) {
        LogEntry empty = LogEntry.newBuilder().setWork(work).build();
        step(empty);
        for (int steps = 0; kernel.earliestTimer() <= world.now(); steps++) {
            unless(steps < LONGEST, Invariant.NOTHING_LEFT, "work never ends");
            step(empty);
        }
        View after = new SnapshotView(store.rows);
        for (Table<?> table : UNFINISHED) {
            unless(
                    after.scan(table, table.key(), 1).isEmpty(),
                    Invariant.NOTHING_LEFT,
                    "no work is reported, but %s has rows",
                    table);
        }
    }

    private static LogEntry entry(long session, long sequence, Command.Builder command) {
        return LogEntry.newBuilder()
                .addItems(LogItem.newBuilder()
                        .setCommand(SessionCommand.newBuilder()
                                .setSession(session)
                                .setCommand(command.setSequence(sequence))))
                .build();
    }
}
