// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.command;

import io.holdfast.client.internal.session.Completion;
import io.holdfast.client.internal.session.CursorLostException;
import io.holdfast.client.internal.session.PendingRequest;
import io.holdfast.client.internal.session.Session;
import io.holdfast.protocol.v1.OpenCursor;
import io.holdfast.protocol.v1.Query;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the state at one point in time, with as many queries as necessary. */
public record PagedReads(CommandExecutor executor) {
    private static final Logger LOG = LoggerFactory.getLogger(PagedReads.class);

    /**
     * Opens a cursor on the current state, which includes all earlier writes of the session.
     *
     * @throws io.holdfast.client.errors.ResourceExhaustedException if the session or the leader has too many open
     *     cursors
     */
    public ReadCursor openCursor() {
        Session session = executor.session();
        Query.Builder query = Query.newBuilder().setOpenCursor(OpenCursor.getDefaultInstance());
        Completion completion =
                session.submit(PendingRequest.query(query), false).awaitUninterruptibly();
        return new ReadCursor(
                session,
                completion.answer().getCursor().getCursor(),
                completion.answer().getRevision());
    }

    /**
     * Reads the state at one point in time with several queries.
     *
     * @param read is called again if its cursor is lost, for example because the leader has changed. It must have no
     *     side effects
     */
    public <T extends @Nullable Object> T inOneInstant(Function<ReadCursor, T> read) {
        while (true) {
            try (ReadCursor cursor = openCursor()) {
                return read.apply(cursor);
            } catch (CursorLostException e) {
                LOG.debug("cursor lost; reading again", e);
            }
        }
    }

    /** Executes a read whose result may not fit into one answer. The result shows one point in time. */
    public <A, T extends @Nullable Object> T read(PagedRead<A, T> read) {
        A first = executor.query(read.first());
        return read.isAll().test(first) ? read.reader().apply(first) : inOneInstant(read.further());
    }

    /** Executes a read like {@link #read}, without blocking. Further queries run on the callback executor. */
    public <A, T extends @Nullable Object> CompletableFuture<T> readAsync(PagedRead<A, T> read) {
        return executor.queryAsync(read.first())
                .thenCompose(first -> read.isAll().test(first)
                        ? CompletableFuture.completedFuture(read.reader().apply(first))
                        : executor.callbacks().supplyAsync(() -> inOneInstant(read.further())));
    }
}
