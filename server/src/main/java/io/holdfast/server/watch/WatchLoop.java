// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.watch;

import io.holdfast.statemachine.access.Policy;
import io.holdfast.statemachine.history.WatchFilter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Serves the watches of the connections of one event loop, on that loop. So an event passes only one hand-over between
 * threads, and the watchers need no locks.
 *
 * <p>The loop works in rounds. A round takes all batches that were applied since the last one, finds their watchers in
 * the index, and sends each watcher one message. So messages grow with the load, and their number does not. A long
 * round runs in turns, between which the event loop serves its sockets.
 */
final class WatchLoop {
    /** Revision that no state reaches. */
    static final long NEVER = Long.MAX_VALUE;

    static final long TICK_MILLIS = 250;

    /** Number of events and of their matches after which a round takes no further batch. */
    private static final int ROUND_WORK = 32_768;
    /** Work after which a turn ends, in units of about one event. */
    private static final int TURN_WORK = 16_384;
    /** Work for each watcher of a turn, apart from its events. */
    private static final int WATCHER_WORK = 128;

    /**
     * State from which one round sends.
     *
     * @param revision the revision up to which the round sends; at most that of the head
     * @param policy rules that are at least as new as the head
     * @param freshAt a time at which the cluster had no later state than the head, in nanoseconds
     */
    record Round(RecentBatches.Head head, long revision, Policy policy, long freshAt, long now) {
        /** Returns the upper bound on the staleness of a watcher at a position, if it has all that the node has. */
        OptionalLong ageAt(long position) {
            return position >= head.state().revision() ? OptionalLong.of(now - freshAt) : OptionalLong.empty();
        }
    }

    private final ScheduledExecutorService eventLoop;
    private final WatchContext context;
    private final Runnable turn = this::turn;
    private final Set<WatchCall> calls = new LinkedHashSet<>();
    private final WatchIndex index = new WatchIndex();
    private final Queue<Watcher> due = new ArrayDeque<>();
    /** Watchers that have requested progress up to a revision that this loop has not reached. */
    private final NavigableSet<Watcher> awaiting =
            new TreeSet<>(Comparator.comparingLong(Watcher::awaited).thenComparingLong(watcher -> watcher.id));
    /** Groups with events in the current round. */
    private final List<WatchGroup> matched = new ArrayList<>();

    private final AtomicBoolean isRunning = new AtomicBoolean();
    private volatile boolean hasCalls;
    private volatile long awaited = NEVER;

    /** The groups know all batches up to this revision. */
    private long revision;

    private @Nullable Round round;
    /** Number of watchers at the head of the queue that belong to the current round. */
    private int left;

    private int roundWork;
    private long lastId;
    private long freshAt;
    private boolean isTicking;
    private boolean isClosed;

    WatchLoop(ScheduledExecutorService eventLoop, WatchContext context) {
        this.eventLoop = eventLoop;
        this.context = context;
        this.freshAt = context.nanoTime().getAsLong() - context.stalenessLimitNanos();
    }

    /** Runs a task on the loop, unless the loop has stopped. Any thread may call this method. */
    void execute(Runnable task) {
        try {
            eventLoop.execute(task);
        } catch (RejectedExecutionException e) {
            hasCalls = false; // the connections are closed
        }
    }

    /** Returns whether the loop serves any call. Any thread may call this method. */
    boolean hasCalls() {
        return hasCalls;
    }

    /** Begins a round if a new head concerns a watcher. Any thread may call this method. */
    void advanced(long headRevision, boolean hasEvents) {
        if (hasCalls && (hasEvents || headRevision >= awaited)) {
            wake();
        }
    }

    private void wake() {
        if (!isRunning.get() && isRunning.compareAndSet(false, true)) {
            execute(turn);
        }
    }

    void add(WatchCall call) {
        hasCalls = true;
        calls.add(call);
        if (!isTicking) {
            isTicking = true;
            later(this::tick, TimeUnit.MILLISECONDS.toNanos(TICK_MILLIS));
        }
    }

    /** Returns the watcher for a call; null if this node has ended the call, because it cannot serve it. */
    @Nullable
    Watcher start(WatchCall call, WatchFilter filter, long after) {
        String problem = checkNode();
        if (problem != null) {
            call.unavailable(problem);
            return null;
        }
        WatchGroup group = index.groupOf(filter, revision);
        Watcher watcher = new Watcher(call, group, ++lastId, after, this, context);
        group.watchers.add(watcher);
        serveSoon(watcher);
        return watcher;
    }

    void remove(WatchCall call, @Nullable Watcher watcher) {
        calls.remove(call);
        hasCalls = !calls.isEmpty();
        if (watcher != null) {
            watcher.end();
            stopAwaiting(watcher);
            watcher.group.watchers.remove(watcher);
            if (watcher.group.watchers.isEmpty()) {
                index.remove(watcher.group.filter);
            }
        }
    }

    /** Serves a watcher in the next round, or in this one if it waits for its turn. */
    void serveSoon(Watcher watcher) {
        if (!watcher.isDue) {
            watcher.isDue = true;
            due.add(watcher);
            wake();
        }
    }

    /** Wakes a watcher when the loop reaches the revision that it awaits. That revision must not change meanwhile. */
    void await(Watcher watcher) {
        if (watcher.awaited() != NEVER && watcher.awaited() > revision) {
            awaiting.add(watcher);
            noteAwaited();
        }
    }

    void stopAwaiting(Watcher watcher) {
        if (awaiting.remove(watcher)) {
            noteAwaited();
        }
    }

    private void noteAwaited() {
        awaited = awaiting.isEmpty() ? NEVER : awaiting.first().awaited();
    }

    /** Updates the staleness. Returns why this node serves no watches; null if it does. */
    private @Nullable String checkNode() {
        long now = context.nanoTime().getAsLong();
        long staleness = context.node().stalenessNanos().orElse(NEVER);
        if (isClosed) {
            return "This node stops.";
        }
        if (staleness > context.stalenessLimitNanos()) {
            return "This node has no leader, or is more than "
                    + TimeUnit.NANOSECONDS.toMillis(context.stalenessLimitNanos()) + " ms behind it.";
        }
        freshAt = now - staleness;
        return null;
    }

    private void tick() {
        isTicking = !calls.isEmpty();
        if (isTicking) {
            later(this::tick, TimeUnit.MILLISECONDS.toNanos(TICK_MILLIS));
            checkCalls();
        }
    }

    private void checkCalls() {
        String problem = checkNode();
        long now = context.nanoTime().getAsLong();
        for (WatchCall call : List.copyOf(calls)) {
            if (problem != null) {
                call.unavailable(problem);
            } else {
                call.tick(now);
            }
        }
    }

    /** Ends all watches, and refuses later ones. Any thread may call this method. */
    void close() {
        execute(() -> {
            isClosed = true;
            checkCalls();
        });
    }

    /** Netty polls the sockets before a scheduled task, but not before one that another task has submitted. */
    private void later(Runnable task, long nanos) {
        try {
            var _ = eventLoop.schedule(task, nanos, TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            hasCalls = false;
        }
    }

    @SuppressWarnings("ReferenceEquality") // each entry publishes another head
    private void turn() {
        Round current = round != null ? round : beginRound();
        boolean isIdle =
                left == 0 && current.revision() == current.head().state().revision();
        for (int work = 0; left > 0 && work < TURN_WORK; left--) {
            work += WATCHER_WORK + serve(due.remove(), current);
        }
        round = left > 0 ? current : null;
        if (left == 0) {
            matched.forEach(WatchGroup::endRound);
            matched.clear();
        }
        if (!isIdle) {
            later(turn, 0);
            return;
        }
        isRunning.set(false);
        if (context.recent().head() != current.head()) { // the applying thread has found this loop running
            wake();
        }
    }

    private static int serve(Watcher watcher, Round current) {
        watcher.isDue = false;
        try {
            return watcher.serve(current);
        } catch (Throwable e) { // the other watchers of this loop must continue
            watcher.call.failed(e);
            return 0;
        }
    }

    private Round beginRound() {
        RecentBatches.Head head = context.recent().head();
        Page recent = head.page();
        if (revision < recent.after()) {
            for (WatchGroup group : index.groups()) {
                group.jump(revision, recent.after());
                group.watchers.forEach(Watcher::wake);
            }
            revision = recent.after();
        }
        revision = dispatch(recent);
        while (!awaiting.isEmpty() && awaiting.first().awaited() <= revision) {
            Watcher reached = awaiting.first();
            stopAwaiting(reached);
            reached.wake();
        }
        left = due.size();
        return new Round(
                head,
                revision,
                context.node().policy(),
                freshAt,
                context.nanoTime().getAsLong());
    }

    /** Gives the next batches to the groups that they match, and returns the revision up to which it has done so. */
    private long dispatch(Page recent) {
        roundWork = 0;
        for (int i = recent.indexAfter(revision); i < recent.batches().size(); i++) {
            EncodedBatch batch = recent.batches().get(i);
            for (EncodedBatch.Event event : batch.events()) {
                roundWork++;
                index.match(event, group -> add(group, batch));
            }
            if (roundWork >= ROUND_WORK) {
                return batch.revision();
            }
        }
        return recent.through();
    }

    private void add(WatchGroup group, EncodedBatch batch) {
        roundWork++;
        if (group.add(batch, revision)) {
            matched.add(group);
            group.watchers.forEach(Watcher::wake);
        }
    }
}
