// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import com.google.common.collect.Lists;
import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.server.gateway.log.Batcher;
import io.holdfast.server.gateway.log.EntryPace;
import io.holdfast.server.gateway.log.GatewayRequest;
import io.holdfast.server.gateway.log.LeaderTerm;
import io.holdfast.server.gateway.log.WindowShare;
import io.holdfast.server.gateway.log.WorkEstimates;
import io.holdfast.server.raft.LogBatch;
import io.holdfast.statemachine.core.ApplyResult;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.log.LogEntry;
import io.holdfast.statemachine.log.LogItem;
import io.holdfast.statemachine.log.SessionCommand;
import io.holdfast.statemachine.store.StoreException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Contents of one log entry: items to append, and queries to answer at each position between them.
 *
 * <p>One thread fills a batch. Afterwards, the thread that applies or confirms it calls the methods of {@link
 * LogBatch.Listener}.
 */
final class RequestBatch implements Batcher.Batch, LogBatch.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(RequestBatch.class);

    /**
     * Work for the queries of one stream after which the stream ends, if they cannot be deferred. A window with correct
     * estimates admits less.
     */
    private static final long STREAM_UNITS = 2 * EntryPace.QUERY_UNITS;

    private final LeaderTerm term;
    private final ResultDelivery delivery;
    private final LogEntry.Builder entry = LogEntry.newBuilder();
    private final List<GatewayRequest.CommitCallback> callbacks = new ArrayList<>();
    private final List<CompletableFuture<ApplyResult.CollectionResult>> collections = new ArrayList<>();
    private final List<StreamRequest.CursorRequest> cursors = new ArrayList<>();
    private final List<PositionedRequest> reads = new ArrayList<>();
    private final List<StreamRequest.QueryRequest> deferred = new ArrayList<>();
    /** The items of the entry that are not applied yet. */
    private final Queue<Item> unapplied = new ArrayDeque<>();

    /** Work of each stream's queries that should have been deferred. */
    private final Map<SessionStream, Long> excessWork = new HashMap<>();

    /** True once the entry is applied. Its remaining items are in the backlog. */
    private boolean isApplied;

    private boolean hasDeferred;
    private long queryWork;
    private long slowQueryWork;
    private int answered;

    /** Request that reads the state before the item at that position is applied. */
    private record PositionedRequest(int position, GatewayRequest request) {}

    /**
     * Item of the entry.
     *
     * @param estimate its estimated units of work when it was added
     * @param window the window of a command; null for other items
     */
    private record Item(LogItem content, long workKey, int estimate, WindowShare.@Nullable Window window) {
        SessionId session() {
            return new SessionId(content.getCommand().getSession());
        }
    }

    RequestBatch(LeaderTerm term, ResultDelivery delivery) {
        this.term = term;
        this.delivery = delivery;
    }

    @Override
    public void add(GatewayRequest request) {
        switch (request) {
            case GatewayRequest.Append append -> append(append);
            case GatewayRequest.SessionOpening opening -> {
                if (opening.begin().getAsBoolean()) {
                    addItem(opening.item());
                }
            }
            case GatewayRequest.GarbageCollection collection -> {
                addItem(collection.item());
                collections.add(collection.result());
            }
            case StreamRequest.CursorRequest cursor -> cursors.add(cursor);
            case GatewayRequest.CommitCallback callback -> callbacks.add(callback);
            default -> reads.add(new PositionedRequest(entry.getItemsCount(), request));
        }
    }

    private void append(GatewayRequest.Append append) {
        LogItem item = append.item();
        WindowShare share = append.share();
        WindowShare.Window window = share == null ? null : share.window();
        if (window != null && (window.isRevoked() || (item.hasCommand() && window.isWithdrawn()))) {
            addOnlyAcknowledgements(item);
        } else {
            addItem(item, append.workKey(), item.hasCommand() ? window : null);
        }
    }

    private void addItem(LogItem item) {
        addItem(item, WorkEstimates.key(item), null);
    }

    private void addItem(LogItem item, long workKey, WindowShare.@Nullable Window window) {
        entry.addItems(item);
        unapplied.add(new Item(item, workKey, term.pace().estimates().of(item, workKey), window));
    }

    @Override
    public void skip(SessionId session) {
        entry.addSkippedSessions(session.value());
    }

    /**
     * Drops an item that its client sends again, if its credentials are still valid. Its acknowledgements stay, because
     * the end of the session must not take back items that the client has.
     */
    private void addOnlyAcknowledgements(LogItem item) {
        if (item.hasAcknowledge()) {
            addItem(item);
        }
        SessionCommand command = item.getCommand();
        for (List<Long> some :
                Lists.partition(command.getCommand().getAcknowledgedList(), Limits.ACKNOWLEDGED_PER_COMMAND)) {
            addItem(LogItems.acknowledge(new SessionId(command.getSession()), some));
        }
    }

    @Override
    public LogBatch toBatch(int version) {
        if (version > ClusterVersions.FIRST) { // nodes of the first version do not know the field
            entry.setVersion(version);
        }
        entry.setTimeNanos(term.clock().now()).setWork(term.pace().units());
        return new LogBatch(entry.build(), this);
    }

    @Override
    public void onCommitted() {
        for (GatewayRequest.CommitCallback callback : callbacks) {
            runContained(callback, () -> callback.action().run());
        }
        term.pace().begin();
    }

    /** Runs an action for a request. Its failure must not prevent the entry from being applied. */
    private void runContained(GatewayRequest request, Runnable action) {
        try {
            action.run();
        } catch (StoreException e) {
            throw e;
        } catch (RuntimeException e) {
            LOG.error("request failed request={}", request, e);
            if (request instanceof StreamRequest.QueryRequest query) {
                delivery.answered(query.stream(), query.query().getId(), OpenCursors.FAILED);
            }
        }
    }

    @Override
    public void onPosition(int position, ReadContext context) {
        if (isNext(position)) {
            term.pace().pause();
            while (isNext(position)) {
                GatewayRequest request = reads.get(answered++).request();
                runContained(request, () -> answer(request, context));
            }
            if (!deferred.isEmpty()) {
                delivery.answerLater(term.kernel().openCursorAt(context), List.copyOf(deferred), !hasDeferred);
                hasDeferred = true;
                deferred.clear();
            }
            term.pace().resume();
        }
    }

    @Override
    public void onItem(LogItem item, long work) {
        Item next = unapplied.poll();
        if (next == null || (next.window() != null && next.window().isWithdrawn())) {
            return; // skipped commands would lower the estimate
        }
        term.pace().estimates().learn(item, next.workKey(), work);
        if (next.window() != null && isApplied) {
            delivery.overruns.applied(next.session(), work - next.estimate());
        }
    }

    private boolean isNext(int position) {
        return answered < reads.size() && reads.get(answered).position() == position;
    }

    private void answer(GatewayRequest request, ReadContext context) {
        if (request instanceof GatewayRequest.StateRead read) {
            read.reader().accept(context);
        } else if (request instanceof StreamRequest.QueryRequest query
                && !query.stream().isClosed()) { // else the answer, which may be large, has no receiver
            answerOrDefer(query, context);
        }
    }

    private void answerOrDefer(StreamRequest.QueryRequest query, ReadContext context) {
        // One page must not defer hundreds of small queries, because each position needs a copy of the entry's changes.
        if (queryWork - (query.isSlow() ? 0 : slowQueryWork) < EntryPace.QUERY_UNITS) {
            answerNow(query, context);
        } else if (!deferred.isEmpty() || delivery.canAnswerLater()) {
            deferred.add(query);
        } else if (excessWork.getOrDefault(query.stream(), 0L) < STREAM_UNITS) {
            excessWork.merge(query.stream(), answerNow(query, context), Long::sum);
        } else {
            query.stream().refuse("Too many large reads wait on this node. Request less at once.", true);
        }
    }

    /** Answers a query on this thread, and returns its units of work. */
    private long answerNow(StreamRequest.QueryRequest query, ReadContext context) {
        long before = term.kernel().work();
        Answer answer = term.kernel()
                .answer(context, query.query(), query.stream().identity.caller());
        delivery.answered(query.stream(), query.query().getId(), answer);
        long work = term.kernel().work() - before;
        queryWork += work;
        slowQueryWork += query.isSlow() ? work : 0;
        return work;
    }

    @Override
    public void confirmed() {
        delivery.confirmed();
    }

    @Override
    public void applied(ApplyResult applied) {
        term.pace().end(applied.work());
        term.pace().estimates().learnWorkBeforeItems(applied.workBeforeItems());
        isApplied = true;
        for (Item left : unapplied) {
            if (left.window() != null) {
                delivery.overruns.waits(left.session(), left.window());
            }
        }
        try {
            delivery.collecting(collections);
            // else the state at the position of the cursors is not reached yet
            boolean isCurrent = applied.backlog() == 0;
            cursors.forEach(cursor -> delivery.openCursor(term, cursor, isCurrent));
            delivery.applied(term, applied);
        } catch (StoreException e) {
            throw e;
        } catch (RuntimeException e) { // the entry is applied; clients without a result send their requests again
            LOG.error("results not delivered index={}", applied.index(), e);
            delivery.failed();
        }
    }
}
