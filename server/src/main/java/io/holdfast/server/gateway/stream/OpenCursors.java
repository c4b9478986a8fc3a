// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import io.holdfast.protocol.Limits;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.CursorOpened;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.Refusal;
import io.holdfast.protocol.v1.RefusalCode;
import io.holdfast.server.access.FairTasks;
import io.holdfast.server.access.UserShares;
import io.holdfast.server.gateway.log.GatewayRequest;
import io.holdfast.server.gateway.log.WindowShare;
import io.holdfast.server.threads.NodeThreads;
import io.holdfast.statemachine.Kernel;
import io.holdfast.statemachine.StateCursor;
import io.holdfast.statemachine.core.QueryRefusals;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Open cursors of this node. A cursor belongs to a stream. It is closed with the stream, or if it was not used for one
 * minute, because the store keeps data for each open cursor. A separate thread answers the queries of cursors one after
 * the other, while entries are applied.
 */
final class OpenCursors implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(OpenCursors.class);
    /** Maximum number of open cursors on this node, without the reserve of {@link UserShares}. */
    private static final int CURSORS_PER_NODE = 1_024;

    /** Maximum number of queries of cursors that wait for the thread, without the reserve. */
    private static final int QUEUED_QUERIES = 8_192;

    /** Maximum number of batches with deferred queries. Each one keeps the rows that its entry has changed. */
    static final int DEFERRING_BATCHES = 16;

    /** Answer to a query that has thrown an exception. */
    static final Answer FAILED = QueryRefusals.refused(
                    RefusalCode.INTERNAL,
                    "The server failed to answer this query. The log of the leader has the cause.")
            .build();

    private static final long UNUSED_NANOS = 60_000_000_000L;

    private final ConcurrentHashMap<Long, Open> open = new ConcurrentHashMap<>();
    private final UserShares cursorShares = new UserShares(CURSORS_PER_NODE);
    private final UserShares queryShares = new UserShares(QUEUED_QUERIES);
    private final SecureRandom random = new SecureRandom();
    private final AtomicInteger deferringBatches = new AtomicInteger();
    private final ThreadPoolExecutor reader;
    private final FairTasks turns;

    private static final class Open {
        final SessionStream stream;
        final long user;
        final StateCursor cursor;
        volatile long usedAt = System.nanoTime();
        volatile boolean isRead;

        Open(SessionStream stream, long user, StateCursor cursor) {
            this.user = user;
            this.stream = stream;
            this.cursor = cursor;
        }
    }

    OpenCursors(String node) {
        // The queue also has room for the reserve of the shares, and for deferred queries.
        reader = NodeThreads.pool("cursors-" + node, 1, Duration.ZERO, new ArrayBlockingQueue<>(2 * QUEUED_QUERIES));
        turns = new FairTasks(reader);
    }

    /**
     * Opens a cursor on the current state. The thread that applies entries calls this method.
     *
     * @return the answer for the client
     */
    Answer open(SessionStream stream, Kernel kernel) {
        if (open.values().stream().filter(each -> each.stream == stream).count() >= Limits.CURSORS_PER_SESSION) {
            return exhausted("cursors-per-session", Limits.CURSORS_PER_SESSION);
        }
        long user = stream.identity.caller().user();
        if (!cursorShares.tryTake(user)) {
            return exhausted("cursors-per-node", CURSORS_PER_NODE);
        }
        StateCursor cursor;
        try {
            cursor = kernel.openCursor();
        } catch (RuntimeException e) {
            cursorShares.release(user);
            throw e;
        }
        // A random number cannot be that of a cursor on another leader or of another stream.
        long number = 1 + random.nextLong(Long.MAX_VALUE);
        open.put(number, new Open(stream, user, cursor));
        if (stream.isClosed()) {
            closeAll(stream);
        }
        return Answer.newBuilder()
                .setRevision(cursor.revision())
                .setCursor(CursorOpened.newBuilder().setCursor(number))
                .build();
    }

    private static Answer exhausted(String bound, int limit) {
        return Answer.newBuilder()
                .setRefused(Refusal.newBuilder()
                        .setCode(RefusalCode.RESOURCE_EXHAUSTED)
                        .setBound(bound)
                        .setDetail("The limit of " + limit + " open cursors is reached. Close a cursor, or try again"
                                + " later."))
                .build();
    }

    /** Answers a query of a cursor on the separate thread, and then releases the share. */
    void query(SessionStream stream, Query query, WindowShare share) {
        long user = stream.identity.caller().user();
        if (!queryShares.tryTake(user)) {
            refuse(stream);
            return;
        }
        boolean isAccepted = submit(user, () -> {
            queryShares.release(user);
            try {
                answerAndSend(stream, query, () -> answer(stream, query));
            } finally {
                share.release();
            }
        });
        if (!isAccepted) {
            queryShares.release(user);
            refuse(stream);
        }
    }

    /** Returns whether {@link #answerAll} may be called. Only one thread at a time may use both methods. */
    boolean hasRoom() {
        return deferringBatches.get() < DEFERRING_BATCHES && reader.getQueue().size() < CURSORS_PER_NODE;
    }

    /**
     * Answers queries from a cursor on the separate thread, and then closes the cursor. The queries count against the
     * windows of their streams until then.
     *
     * @param isFirst whether these are the first deferred queries of their batch
     */
    void answerAll(StateCursor cursor, List<StreamRequest.QueryRequest> queries, boolean isFirst) {
        int batches = isFirst ? 1 : 0;
        List<WindowShare> shares = queries.stream()
                .map(GatewayRequest::share)
                .filter(Objects::nonNull)
                .map(WindowShare::copy)
                .toList();
        deferringBatches.addAndGet(batches);
        boolean isAccepted = submit(UserShares.NO_USER, () -> {
            try (cursor) {
                queries.forEach(each -> answerAndSend(
                        each.stream(),
                        each.query(),
                        () -> cursor.answer(each.query(), each.stream().identity.caller())));
            } finally {
                deferringBatches.addAndGet(-batches);
                shares.forEach(WindowShare::release);
            }
        });
        if (!isAccepted) {
            deferringBatches.addAndGet(-batches);
            cursor.close();
            queries.forEach(each -> refuse(each.stream()));
        }
    }

    private boolean submit(long user, Runnable task) {
        try {
            turns.execute(user, task);
            return true;
        } catch (RejectedExecutionException e) {
            LOG.debug("cursor query rejected", e);
            return false;
        }
    }

    private static void refuse(SessionStream stream) {
        if (!stream.isClosed()) {
            stream.refuse(
                    "Too many queries of cursors wait on this node, or it is stopping. Request less at once.", true);
        }
    }

    private void answerAndSend(SessionStream stream, Query query, Supplier<Answer> read) {
        if (stream.isClosed()) {
            return;
        }
        Answer answer;
        try {
            answer = read.get();
        } catch (RuntimeException e) {
            LOG.error("cursor query failed query={}", query, e);
            answer = FAILED;
        }
        stream.times.end(query.getId(), answer);
        if (stream.add(query.getId(), answer)) {
            stream.flush();
        }
    }

    private Answer answer(SessionStream stream, Query query) {
        Open cursor = open.get(query.getCursor());
        if (cursor == null || cursor.stream != stream) {
            return QueryRefusals.cursorLost().build();
        }
        if (query.hasCloseCursor()) {
            close(query.getCursor(), cursor);
            return Answer.getDefaultInstance();
        }
        cursor.isRead = true;
        try {
            return cursor.cursor.answer(query, stream.identity.caller());
        } finally {
            cursor.isRead = false;
            cursor.usedAt = System.nanoTime();
        }
    }

    /** Closes all cursors of the stream. */
    void closeAll(SessionStream stream) {
        open.forEach((number, each) -> {
            if (each.stream == stream) {
                close(number, each);
            }
        });
    }

    /** Closes the cursors that were not used for one minute. */
    void closeUnused(long now) {
        open.forEach((number, each) -> {
            if (now - each.usedAt > UNUSED_NANOS) {
                LOG.info("unused cursor closed session={}", SessionStream.logged(each.stream.session()));
                close(number, each);
            }
        });
    }

    private void close(long number, Open closing) {
        if (open.remove(number, closing)) {
            cursorShares.release(closing.user);
        }
        // A cursor closes only after its running read, which may hang.
        if (!closing.isRead || !submit(closing.user, closing.cursor::close)) {
            closing.cursor.close();
        }
    }

    @Override
    public void close() {
        reader.shutdown();
        open.forEach(this::close);
    }
}
