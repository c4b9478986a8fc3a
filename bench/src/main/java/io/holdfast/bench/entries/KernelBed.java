// SPDX-License-Identifier: Apache-2.0
package io.holdfast.bench.entries;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Command;
import io.holdfast.protocol.v1.OpenObject;
import io.holdfast.protocol.v1.Parameters;
import io.holdfast.protocol.v1.Query;
import io.holdfast.server.config.MemoryBudget;
import io.holdfast.server.gateway.log.EntryPace;
import io.holdfast.server.metrics.WaitTracker;
import io.holdfast.server.raft.WriteBehindStore;
import io.holdfast.statemachine.Kernel;
import io.holdfast.statemachine.access.Caller;
import io.holdfast.statemachine.core.ApplyListener;
import io.holdfast.statemachine.core.ApplyResult;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.log.LogEntry;
import io.holdfast.statemachine.log.LogItem;
import io.holdfast.statemachine.log.OpenSession;
import io.holdfast.statemachine.log.SessionCommand;
import io.holdfast.statemachine.store.BufferedStore;
import io.holdfast.statemachine.store.RocksStore;
import io.holdfast.statemachine.store.Store;
import io.holdfast.statemachine.store.StoreMemory;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;

/**
 * A kernel with a store and without Raft, for all benchmarks of the state machine. It applies and times entries like
 * those of a leader. Each has the budget of work that follows from the times of earlier entries.
 */
final class KernelBed implements AutoCloseable {
    /** The greatest number of items of an entry, as the gateway makes them. */
    private static final int ITEMS_AN_ENTRY = 1_024;
    /** The greatest size of an entry, in bytes, unless one item has more: the default of {@code raft.entry-bytes}. */
    private static final int BYTES_AN_ENTRY = 1 << 20;

    /** Pages and searches that one entry answers, as the gateway makes them. */
    private static final int LONG_QUERIES_AN_ENTRY = 4;
    /** Sessions that one item ends, as the gateway makes them. */
    static final int SESSIONS_PER_ITEM = 500;

    private static final List<GarbageCollectorMXBean> COLLECTORS = ManagementFactory.getGarbageCollectorMXBeans();

    private static final StoreMemory MEMORY = MemoryBudget.of(System.getenv()).store();

    private final Store store;
    private final Kernel kernel;
    private final EntryPace pace = new EntryPace(System::nanoTime);
    private final Map<Long, Long> sequences = new TreeMap<>();
    private long now;
    private int names;

    /** Time of one entry, and the part of it in which the garbage collector paused the JVM. */
    record Timing(double millis, long pausedMillis) {}

    /** Times of the entries of one measurement. */
    record Entries(List<Timing> timings) {
        double longestMillis() {
            return timings.stream().mapToDouble(Timing::millis).max().orElseThrow();
        }

        double longestUnpausedMillis() {
            return timings.stream()
                    .mapToDouble(each -> each.millis() - each.pausedMillis())
                    .max()
                    .orElseThrow();
        }

        double totalMillis() {
            return timings.stream().mapToDouble(Timing::millis).sum();
        }
    }

    KernelBed(Path folder) {
        this(new BufferedStore(
                new WriteBehindStore(
                        RocksStore.open(folder, MEMORY),
                        MEMORY,
                        "store",
                        new WaitTracker(System::nanoTime),
                        Throwable::printStackTrace),
                MEMORY));
    }

    KernelBed(Store store) {
        this.store = store;
        kernel = new Kernel(store);
    }

    long openSession() {
        OpenSession open = OpenSession.newBuilder()
                .setClientName("bench")
                .setTtlNanos(Long.MAX_VALUE)
                .build();
        return apply(List.of(LogItem.newBuilder().setOpen(open).build()))
                .opened()
                .get(0)
                .value();
    }

    /** Opens a new object with its own name, and returns its id. */
    long openObject(long session, Parameters.Builder parameters) {
        OpenObject open = OpenObject.newBuilder()
                .setName("object" + names++)
                .setParameters(parameters)
                .build();
        return apply(List.of(item(session, Command.newBuilder().setOpen(open))))
                .completions()
                .get(0)
                .outcome()
                .getDone()
                .getOpened()
                .getObject();
    }

    /** Returns the name of the object that was opened last. */
    String lastName() {
        return "object" + (names - 1);
    }

    /** Returns the item of the session's next command, which acknowledges the one before. */
    LogItem item(long session, Command.Builder command) {
        long sequence = sequences.merge(session, 1L, Long::sum);
        if (sequence > 1) {
            command.addAcknowledged(sequence - 1);
        }
        return LogItem.newBuilder()
                .setCommand(SessionCommand.newBuilder().setSession(session).setCommand(command.setSequence(sequence)))
                .build();
    }

    /** Applies commands of the session, as many in an entry as fit, and all entries that follow from them. */
    void fill(long session, int count, IntFunction<Command.Builder> command) {
        List<LogItem> items = new ArrayList<>();
        long bytes = 0;
        for (int i = 0; i < count; i++) {
            LogItem item = item(session, command.apply(i));
            if (items.size() == ITEMS_AN_ENTRY || bytes + item.getSerializedSize() > BYTES_AN_ENTRY) {
                settle(items);
                items.clear();
                bytes = 0;
            }
            items.add(item);
            bytes += item.getSerializedSize();
        }
        settle(items);
    }

    /** Applies an entry with the session's next command, and empty entries until no work is left. */
    Entries settle(long session, Command.Builder command) {
        return settle(List.of(item(session, command)));
    }

    /** Applies an entry with these items, and empty entries until no work is left. */
    Entries settle(List<LogItem> items) {
        List<Timing> timings = new ArrayList<>();
        ApplyResult applied = timed(timings, items, ApplyListener.NONE);
        while (applied.isUnfinished()) {
            applied = timed(timings, List.of(), ApplyListener.NONE);
        }
        return new Entries(timings);
    }

    private ApplyResult timed(List<Timing> timings, List<LogItem> items, ApplyListener listener) {
        long began = System.nanoTime();
        long pausedBefore = pausedMillis();
        ApplyResult applied = apply(items, listener);
        long paused = pausedMillis() - pausedBefore;
        timings.add(new Timing((System.nanoTime() - began) / 1e6, paused));
        return applied;
    }

    private static long pausedMillis() {
        return COLLECTORS.stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionTime)
                .sum();
    }

    /** Answers the query as often as one entry may answer long queries. */
    Entries answer(Query.Builder query) {
        Query asked = query.build();
        List<Timing> timings = new ArrayList<>();
        timed(timings, List.of(), (position, context) -> {
            long before = kernel.work();
            for (int i = 0; i < LONG_QUERIES_AN_ENTRY && kernel.work() - before < EntryPace.QUERY_UNITS; i++) {
                requireAnswered(kernel.answer(context, asked, Caller.NODE));
            }
        });
        return new Entries(timings);
    }

    static void requireAnswered(Answer answer) {
        if (answer.hasRefused()) {
            throw new IllegalStateException("The query is refused: " + answer.getRefused());
        }
    }

    /** Advances log time, and applies all entries that follow. */
    Entries pass(long nanos) {
        now += nanos;
        return settle(List.of());
    }

    /** Answers the query between two entries. */
    Answer read(Query query) {
        return kernel.answer(new ReadContext(kernel.view(), kernel.logTime(), kernel.revision()), query, Caller.NODE);
    }

    /** Applies an entry, and empty entries until no work is left. Returns the result of the last, and times none. */
    ApplyResult finish(List<LogItem> items) {
        ApplyResult applied = apply(items);
        while (applied.isUnfinished()) {
            applied = apply(List.of());
        }
        return applied;
    }

    private ApplyResult apply(List<LogItem> items) {
        return apply(items, ApplyListener.NONE);
    }

    private ApplyResult apply(List<LogItem> items, ApplyListener listener) {
        LogEntry entry = LogEntry.newBuilder()
                .setTimeNanos(++now)
                .setWork(pace.units())
                .setVersion(ClusterVersions.LATEST)
                .addAllItems(items)
                .build();
        pace.begin();
        ApplyResult applied = kernel.apply(kernel.appliedIndex() + 1, 1, entry, listener);
        pace.end(applied.work());
        return applied;
    }

    @Override
    public void close() {
        kernel.close();
        store.close();
    }
}
