// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Requests that were sent and have no outcome yet. They are sent again over a new connection. Commands that the cluster
 * has reported as waiting are included, but do not occupy the window.
 */
final class InFlight {
    private final Map<Long, PendingRequest> commands = new ConcurrentHashMap<>();
    private final Map<Long, PendingRequest> queries = new ConcurrentHashMap<>();
    private final AtomicInteger count = new AtomicInteger();
    private final AtomicInteger waits = new AtomicInteger();

    /** Adds a request. If this fails because memory is exhausted, it can be repeated. */
    void add(PendingRequest pending) {
        table(pending).put(pending.number(), pending);
        count.incrementAndGet();
        if (pending.sort() == PendingRequest.Sort.WAIT) {
            waits.incrementAndGet();
        }
    }

    @Nullable
    PendingRequest removeCommand(long sequence) {
        return removed(commands.remove(sequence));
    }

    @Nullable
    PendingRequest removeQuery(long id) {
        return removed(queries.remove(id));
    }

    private @Nullable PendingRequest removed(@Nullable PendingRequest pending) {
        if (pending != null) {
            leaveWindow(pending);
        }
        return pending;
    }

    /** Records that the cluster has reported the command as waiting. This frees its place in the window. */
    void parked(long sequence) {
        PendingRequest pending = commands.get(sequence);
        if (pending != null) {
            leaveWindow(pending);
        }
    }

    /**
     * Frees the place of the request in the window when it is reported as waiting or completes, whichever comes first.
     */
    private void leaveWindow(PendingRequest pending) {
        if (pending.leaveWindow()) {
            count.decrementAndGet();
            if (pending.sort() == PendingRequest.Sort.WAIT) {
                waits.decrementAndGet();
            }
        }
    }

    boolean isEmpty() {
        return commands.isEmpty() && queries.isEmpty();
    }

    /** Returns the number of requests that occupy the window. */
    int count() {
        return count.get();
    }

    /** Returns the number of requests that occupy the window and that the cluster can park. */
    int waits() {
        return waits.get();
    }

    /**
     * Returns the commands in the order of their sequence numbers, followed by the queries in the order of their ids.
     */
    List<PendingRequest> inOrder() {
        List<PendingRequest> all = new ArrayList<>(commands.size() + queries.size());
        appendSorted(commands, all);
        appendSorted(queries, all);
        return all;
    }

    private static void appendSorted(Map<Long, PendingRequest> from, List<PendingRequest> to) {
        List<PendingRequest> sorted = new ArrayList<>(from.values());
        sorted.sort(Comparator.comparingLong(PendingRequest::number));
        to.addAll(sorted);
    }

    /** Removes all requests. */
    void drain(Consumer<PendingRequest> to) {
        commands.values().forEach(pending -> remove(pending, to));
        queries.values().forEach(pending -> remove(pending, to));
    }

    /** Removes the queries of cursors, which cannot be sent again over another connection. */
    void drainCursorQueries(Consumer<PendingRequest> to) {
        for (PendingRequest pending : queries.values()) {
            if (pending.sort() == PendingRequest.Sort.CURSOR_QUERY) {
                remove(pending, to);
            }
        }
    }

    private void remove(PendingRequest pending, Consumer<PendingRequest> to) {
        PendingRequest removed = pending.isQuery() ? removeQuery(pending.number()) : removeCommand(pending.number());
        if (removed != null) {
            to.accept(removed);
        }
    }

    private Map<Long, PendingRequest> table(PendingRequest pending) {
        return pending.isQuery() ? queries : commands;
    }
}
