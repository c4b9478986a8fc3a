// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.log;

import com.google.common.collect.Lists;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.Outcome;
import io.holdfast.statemachine.core.ApplyResult;
import io.holdfast.statemachine.log.CollectGarbage;
import io.holdfast.statemachine.log.ExpireSessions;
import io.holdfast.statemachine.log.LogItem;
import io.holdfast.statemachine.log.MarkState;
import io.holdfast.statemachine.log.UserRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Appends the requests of operators, and the expiry of sessions, to the log. Each future completes when an entry has
 * done the request. If leadership is lost before, it fails with an {@link IllegalStateException}; the request may be
 * done or not. Safe for any thread.
 */
public final class OperatorRequests {
    /** Sessions that one item of the log ends: an entry ends between two items, not within one. */
    private static final int SESSIONS_PER_ITEM = 500;

    /** Rows for about one millisecond of each entry. An idle leader collects about 100,000 rows a second. */
    private static final int GARBAGE_ROWS_PER_ENTRY = 1_000;

    private final Batcher batcher;
    private final Leadership leadership;
    private final Queue<CompletableFuture<Long>> marks = new ConcurrentLinkedQueue<>();
    private final Queue<CompletableFuture<ApplyResult.CollectionResult>> collections = new ConcurrentLinkedQueue<>();
    /** Collections whose entry was applied. They complete with the collection that runs. */
    private final Queue<CompletableFuture<ApplyResult.CollectionResult>> running = new ConcurrentLinkedQueue<>();

    /** Requests of users that wait for their entry, by their ids. */
    private final Map<Long, CompletableFuture<Outcome>> requests = new ConcurrentHashMap<>();

    /** Requests that are applied, and wait for the end of a revocation. */
    private final Map<Long, Outcome> decided = new ConcurrentHashMap<>();

    public OperatorRequests(Batcher batcher, Leadership leadership) {
        this.batcher = batcher;
        this.leadership = leadership;
    }

    /** Makes all nodes compute the hash of their state after one entry. The future returns the index of that entry. */
    public CompletableFuture<Long> markState() {
        CompletableFuture<Long> index = new CompletableFuture<>();
        LogItem mark = supported(LogItem.newBuilder().setMark(MarkState.getDefaultInstance()));
        synchronized (marks) { // the futures and the items must have the same order
            marks.add(index);
            batcher.add(GatewayRequest.Append.of(mark));
        }
        failUnlessLeading();
        return index;
    }

    /** Reclaims objects that only refer to each other. The future completes when the collection has ended. */
    public CompletableFuture<ApplyResult.CollectionResult> collectGarbage() {
        CompletableFuture<ApplyResult.CollectionResult> result = new CompletableFuture<>();
        CollectGarbage collect = CollectGarbage.newBuilder()
                .setRowsAnEntry(GARBAGE_ROWS_PER_ENTRY)
                .build();
        LogItem item = supported(LogItem.newBuilder().setCollect(collect));
        collections.add(result);
        batcher.add(new GatewayRequest.GarbageCollection(item, result));
        failUnlessLeading();
        return result;
    }

    /**
     * Appends the request of a user. The state machine checks the user's right.
     *
     * @throws UnsupportedOperationException if the cluster version is too low
     */
    public CompletableFuture<Outcome> request(UserRequest.Builder request) {
        long id = ThreadLocalRandom.current().nextLong(); // entries of earlier leaders may still be applied
        LogItem item = supported(LogItem.newBuilder().setRequest(request.setId(id)));
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        requests.put(id, outcome);
        batcher.add(GatewayRequest.Append.of(item));
        failUnlessLeading();
        return outcome;
    }

    /**
     * Proposes the end of expired sessions.
     *
     * @param sessions at least one
     */
    public void expire(long term, List<SessionId> sessions) {
        List<SessionId> idle = new ArrayList<>();
        for (SessionId session : sessions) {
            if (batcher.hasRequests(session)) {
                appendExpiry(term, List.of(session)); // follows its acknowledgements, and delays no other end
            } else {
                idle.add(session);
            }
        }
        Lists.partition(idle, SESSIONS_PER_ITEM).forEach(some -> appendExpiry(term, some));
    }

    private void appendExpiry(long term, List<SessionId> sessions) {
        ExpireSessions expire = ExpireSessions.newBuilder()
                .setTerm(term)
                .addAllSessions(sessions.stream().map(SessionId::value).toList())
                .build();
        batcher.add(
                GatewayRequest.Append.of(LogItem.newBuilder().setExpire(expire).build()));
    }

    private void completeRequests(ApplyResult applied) {
        applied.requests().forEach(request -> decided.put(request.id(), request.outcome()));
        if (!decided.isEmpty() && !applied.isRevoking()) {
            decided.forEach((id, outcome) ->
                    Optional.ofNullable(requests.remove(id)).ifPresent(waiting -> waiting.complete(outcome)));
            decided.clear();
        }
    }

    /** Returns the item, and refuses one that a member could not apply. */
    private LogItem supported(LogItem.Builder builder) {
        LogItem item = builder.build();
        new VersionGate(leadership::version).problem(item).ifPresent(problem -> {
            throw new UnsupportedOperationException(problem);
        });
        return item;
    }

    /** Fails requests that were added after the term ended: the batcher drops them. */
    private void failUnlessLeading() {
        if (leadership.current() == null) {
            removeAll().run();
        }
    }

    /** Notes that an entry has started these collections, or has joined them to the one that runs. */
    public void collecting(List<CompletableFuture<ApplyResult.CollectionResult>> results) {
        running.addAll(results);
    }

    /** Completes the requests that the entry has done. */
    public void applied(ApplyResult applied) {
        completeRequests(applied);
        for (int i = 0; i < applied.marks() && !marks.isEmpty(); i++) {
            marks.remove().complete(applied.index());
        }
        ApplyResult.CollectionResult collected = applied.collected();
        if (collected != null) {
            running.forEach(result -> result.complete(collected));
            collections.removeIf(CompletableFuture::isDone);
            running.clear();
        }
    }

    /**
     * Removes all requests, and returns an action that fails them. The action may run after the next term has begun.
     */
    public Runnable removeAll() {
        List<CompletableFuture<?>> lost = new ArrayList<>();
        drain(marks, lost);
        drain(collections, lost);
        requests.keySet().forEach(id -> Optional.ofNullable(requests.remove(id)).ifPresent(lost::add));
        running.clear();
        IllegalStateException reason =
                new IllegalStateException("This node does not lead any more. Send the request to the new leader.");
        return () -> lost.forEach(each -> each.completeExceptionally(reason));
    }

    /** Moves the elements one by one, so that an element that is added meanwhile stays in the queue. */
    private static <T> void drain(Queue<CompletableFuture<T>> from, List<CompletableFuture<?>> to) {
        for (CompletableFuture<T> each = from.poll(); each != null; each = from.poll()) {
            to.add(each);
        }
    }
}
