// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.log;

import io.holdfast.protocol.SessionId;
import io.holdfast.server.gateway.log.BatchesInFlight.Flight;
import io.holdfast.server.raft.LogBatch;
import io.holdfast.server.raft.ReplicatedLog;
import io.holdfast.server.threads.NodeThreads;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Joins requests into batches, and appends each batch to the log as one entry.
 *
 * <p>Requests that arrive while earlier batches are in flight form the next batch. So an idle batcher appends at once,
 * except for {@link ReturningCallers}, and a busy one appends few large entries.
 *
 * <p>The {@link FairQueue} chooses the requests of a batch. One thread appends,
 * so the log has the requests of a session in the order in which they were added.
 *
 * <p>A batch that only reads needs no entry ({@code docs/design/reads.md}). It is alone in flight, so its queries keep
 * their order with commands.
 */
public final class Batcher implements AutoCloseable {
    /** Number of small entries that have the bytes of a full one. Twice as many entries may be in flight if small. */
    private static final int SMALL_PER_FULL = 16;

    private final Leadership leadership;
    private final BatchMetrics metrics;
    private final BatchesInFlight inFlight;
    private final int maxBytes;
    private final String name;
    private final LongSupplier clock;

    private final WorkEstimates estimates;
    private final FairQueue<GatewayRequest> queue;
    private final ReturningCallers callers = new ReturningCallers(ProcessorWaits.ofThisJvm());
    /** Callbacks for the next entry. They do not depend on the state, so they overtake requests that wait. */
    private final Set<GatewayRequest.CommitCallback> callbacks = new LinkedHashSet<>();

    /** Sessions whose commands in the backlog are skipped. Empty unless {@link #held}. */
    private final Set<SessionId> skipped = new LinkedHashSet<>();

    private boolean due;
    /** True while items of earlier entries are left to apply. Later entries carry no items until then. */
    private boolean held;

    /** True if the last batch was full and left requests in the queue. */
    private boolean overflowed;

    /** True if the next batch must be an entry, even without items. */
    private boolean entryDue;

    /** Number of requests in the queue that need an entry. */
    private int queuedForEntry;

    /** True while a batch without an entry is in flight. */
    private boolean confirming;

    private boolean awaitsSpacing;
    private boolean closed;

    /** Contents of one entry. It receives the results of the entry, as the listener of its {@link LogBatch}. */
    public interface Batch {
        void add(GatewayRequest request);

        /** Lets the entry skip the commands of a session that earlier entries have left. */
        void skip(SessionId session);

        /** Returns the batch for the log, with the cluster version, and the current log time and budget of work. */
        LogBatch toBatch(int version);
    }

    /** Batch for the log of the current term, with the shares of windows to release after it. */
    private record Filled(
            ReplicatedLog log, LogBatch batch, Flight flight, List<WindowShare> shares, boolean isEntry) {}

    /** @param clock returns monotonic nanoseconds */
    public Batcher(
            String name,
            int maxInFlight,
            int maxBytes,
            Leadership leadership,
            MeterRegistry registry,
            LongSupplier clock) {
        this.clock = clock;
        this.leadership = leadership;
        this.metrics = new BatchMetrics(registry, leadership.pace());
        this.inFlight = new BatchesInFlight(maxInFlight, leadership.pace());
        this.maxBytes = maxBytes;
        this.name = name;
        this.estimates = leadership.pace().estimates();
        this.queue = new FairQueue<>(request -> BatchRoom.cost(estimates, request), GatewayRequest::bytes);
    }

    /** Starts the thread that appends. The function returns an empty batch for each entry. */
    public void start(Function<LeaderTerm, Batch> batches) {
        NodeThreads.create(name, () -> run(batches)).start();
    }

    /** Adds a request. It is appended when its lane has its turn. */
    public synchronized void add(GatewayRequest request) {
        callers.returned();
        enqueue(request);
        if (!held) {
            wake();
        }
    }

    /** Adds a callback. It waits for the next batch, or for {@link #flush()}. */
    synchronized void addLazily(GatewayRequest.CommitCallback callback) {
        callbacks.add(callback);
    }

    /** Removes a callback, unless a batch has it already. */
    synchronized void remove(GatewayRequest.CommitCallback callback) {
        callbacks.remove(callback);
    }

    /** Adds a request that causes no entry. It keeps its place in its lane, and waits for the next entry. */
    public synchronized void addLazily(GatewayRequest.Append request) {
        enqueue(request);
    }

    private void enqueue(GatewayRequest request) {
        queue.add(request.lane(), request.user(), request);
        queuedForEntry += request.needsEntry() ? 1 : 0;
    }

    /** Sends the requests and callbacks that wait for the next batch. */
    public synchronized void flush() {
        wake();
    }

    /** Adapts the entries in flight to the current value of {@link ReplicatedLog#networkNanos}. */
    public synchronized void adaptTo(long networkNanos) {
        inFlight.adaptTo(networkNanos);
        awaitsSpacing = false;
        signal();
    }

    /** Notes the number of outcomes that are about to be sent. The next batch may wait briefly for their callers. */
    public synchronized void answering(int outcomes) {
        callers.answered(outcomes, clock.getAsLong());
    }

    /** Appends an entry, even an empty one. */
    public synchronized void pulse() {
        entryDue = true;
        wake();
    }

    /**
     * Notes that an entry was applied, and appends the next one if there is something to do.
     *
     * @param isBehind whether items are left that exceeded the entry's budget; later entries carry no items until these
     *     are applied
     * @param isUnfinished whether later entries must continue any work
     */
    public synchronized void entryApplied(boolean isBehind, boolean isUnfinished) {
        boolean isReleased = held && !isBehind;
        held = isBehind;
        if (isReleased) {
            skipped.clear();
        }
        entryDue |= isUnfinished;
        if (isUnfinished || (isReleased && !queue.isEmpty())) {
            wake();
        }
    }

    /**
     * Lets the next entries skip the commands of a session, until no item of earlier entries is left. They have no
     * items themselves, so they skip no command that is added after this call.
     */
    public synchronized void skipBacklog(SessionId session) {
        if (held) {
            skipped.add(session);
        }
    }

    /** Returns whether requests or callbacks wait for the next entry. */
    public synchronized boolean isWaiting() {
        return !queue.isEmpty() || !callbacks.isEmpty();
    }

    /** Returns whether no entry is in flight or about to be appended. Requests that cause no entry may still wait. */
    public synchronized boolean isIdle() {
        return inFlight.isEmpty() && !due;
    }

    public synchronized long queuedBytes() {
        return queue.bytes();
    }

    /** Returns the bytes of the session's requests that are in no entry yet. */
    public synchronized long queuedBytes(SessionId session) {
        return queue.bytes(session);
    }

    /** Returns whether any requests are in no entry yet. */
    public synchronized boolean hasRequests() {
        return !queue.isEmpty();
    }

    /** Returns whether the session has requests that are in no entry yet. */
    synchronized boolean hasRequests(SessionId session) {
        return queue.contains(session);
    }

    /** Returns whether the session has less than its share of the requests that wait. */
    public synchronized boolean hasRoom(SessionId session) {
        return queue.hasRoom(session);
    }

    /** Drops all requests and callbacks that are in no entry yet. */
    public synchronized void clear() {
        queue.clear();
        callbacks.clear();
        skipped.clear();
        queuedForEntry = 0;
        entryDue = false;
        due = false;
        overflowed = false;
        held = false;
    }

    private void wake() {
        due = true;
        signal();
    }

    private void signal() {
        if (due && !(callers.isDelaying() && mayWait()) && (mayAppend() || (!awaitsSpacing && mayAppendSpaced()))) {
            notifyAll();
        }
    }

    private boolean mayWait() {
        return queuedForEntry > 0 && !entryDue && !held && !isFull();
    }

    private boolean needsEntry() {
        return entryDue || held || queuedForEntry > 0;
    }

    private boolean mayAppend() {
        if (confirming || !needsEntry()) {
            return inFlight.isEmpty();
        }
        // Until the followers can take it, a batch stays open for further requests.
        boolean staysOpen = inFlight.areFollowersBusy() && !isFull() && !entryDue && !held;
        return !staysOpen && inFlight.hasRoom(isFull());
    }

    private boolean isFull() {
        return overflowed || queue.bytes() >= maxBytes || queue.size() >= BatchRoom.MAX_REQUESTS;
    }

    private boolean mayAppendSpaced() {
        if (confirming || held || queuedForEntry == 0 || isFull()) {
            return false;
        }
        return inFlight.hasSpacedRoom(queue.bytes() <= maxBytes / SMALL_PER_FULL);
    }

    private void run(Function<LeaderTerm, Batch> batches) {
        try {
            for (Filled next = next(batches); next != null; next = next(batches)) {
                append(next);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void append(Filled next) {
        long began = System.nanoTime();
        if (next.isEntry()) {
            metrics.appending(next.batch());
        }
        var _ = submit(next).whenComplete((nothing, failure) -> completed(next, began, failure));
    }

    /** Converts an exception into a failed future. If it ended the thread, this leader would append nothing more. */
    private static CompletableFuture<Void> submit(Filled next) {
        try {
            return next.isEntry() ? next.log().append(next.batch()) : next.log().confirm(next.batch());
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private synchronized void committed(Flight flight) {
        inFlight.committed(flight);
        if (!confirming) {
            long now = clock.getAsLong();
            callers.committed(inFlight.commitNanos(flight, now), queue.size(), now);
        }
        signal();
    }

    private void completed(Filled entry, long began, @Nullable Throwable failure) {
        if (failure != null) {
            leadership.endStreams(); // later requests may follow a lost one, and must not be appended
        } else if (entry.isEntry()) {
            metrics.applied(System.nanoTime() - began);
        }
        synchronized (this) {
            inFlight.remove(entry.flight(), entry.isEntry(), clock.getAsLong());
            confirming = false;
            signal();
        }
        entry.shares().forEach(WindowShare::release);
    }

    private synchronized @Nullable Filled next(Function<LeaderTerm, Batch> batches) throws InterruptedException {
        LeaderTerm term = awaitTurn();
        if (term == null) {
            return null;
        }
        boolean needsEntry = needsEntry();
        Batch next = batches.apply(term);
        long units = estimates.room(leadership.pace().units());
        BatchRoom room = new BatchRoom(estimates, units, maxBytes);
        if (held) {
            skipped.forEach(next::skip);
        } else {
            queue.fill(units, room::add);
        }
        callers.appended(room.requests().size());
        Flight flight = inFlight.add(room.work(), clock.getAsLong());
        next.add(new GatewayRequest.CommitCallback(() -> committed(flight)));
        List<WindowShare> shares = fill(next, room);
        LogBatch batch = next.toBatch(leadership.version());
        // Queries must find the effects of timers that are due, for example of an expiry.
        confirming =
                !needsEntry && term.kernel().earliestTimer() > batch.entry().getTimeNanos();
        entryDue = false;
        overflowed = !queue.isEmpty() && !held;
        due = overflowed;
        return new Filled(term.log(), batch, flight, shares, !confirming);
    }

    /** Moves the callbacks and the chosen requests to a batch, and returns the shares of these requests. */
    private List<WindowShare> fill(Batch next, BatchRoom room) {
        for (var each = callbacks.iterator(); each.hasNext(); each.remove()) { // clear() would visit the whole table
            next.add(each.next());
        }
        List<WindowShare> shares = new ArrayList<>();
        for (GatewayRequest request : room.requests()) {
            queuedForEntry -= request.needsEntry() ? 1 : 0;
            next.add(request);
            WindowShare share = request.share();
            if (share != null) {
                shares.add(share);
            }
        }
        return shares;
    }

    /** Waits until there is something to append and room for it. Returns the term; null if this batcher is closed. */
    private @Nullable LeaderTerm awaitTurn() throws InterruptedException {
        while (!closed) {
            awaitsSpacing = due && mayAppendSpaced();
            long left = awaitsSpacing ? inFlight.spacingLeft(clock.getAsLong()) : Long.MAX_VALUE;
            boolean hasTurn = left <= 0 || (due && mayAppend());
            long delay = callers.delay(clock.getAsLong(), hasTurn && mayWait());
            if (delay > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, delay);
            } else if (hasTurn) {
                LeaderTerm term = leadership.current();
                if (term != null) {
                    return term;
                }
                clear();
            } else if (awaitsSpacing) {
                TimeUnit.NANOSECONDS.timedWait(this, left);
            } else {
                wait();
            }
        }
        return null;
    }

    @Override
    public synchronized void close() {
        closed = true;
        notifyAll();
    }
}
