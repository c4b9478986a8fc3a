// SPDX-License-Identifier: Apache-2.0
package io.holdfast.statemachine;

import io.holdfast.protocol.ClusterVersions;
import io.holdfast.protocol.Limits;
import io.holdfast.protocol.ObjectId;
import io.holdfast.protocol.v1.Answer;
import io.holdfast.protocol.v1.Query;
import io.holdfast.protocol.v1.SessionDetail;
import io.holdfast.protocol.v1.SessionSummary;
import io.holdfast.protocol.v1.UsageReport;
import io.holdfast.protocol.v1.WaitGraph;
import io.holdfast.statemachine.access.Caller;
import io.holdfast.statemachine.access.ObjectRights;
import io.holdfast.statemachine.core.ObjectRegistry;
import io.holdfast.statemachine.core.QueryRefusals;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.history.HistoryPage;
import io.holdfast.statemachine.history.HistoryReader;
import io.holdfast.statemachine.history.WatchFilter;
import io.holdfast.statemachine.lock.LockWaitGraph;
import io.holdfast.statemachine.rows.MetaRow;
import io.holdfast.statemachine.rows.ObjectRow;
import io.holdfast.statemachine.store.StoreReader;
import io.holdfast.statemachine.store.Tables;
import io.holdfast.statemachine.store.View;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Read-only view of the state at one position of the log. It answers queries while further entries are applied. The
 * store keeps old versions of rows until the cursor is closed.
 *
 * <p>Any thread may use a cursor. {@link #close()} waits for an answer that another thread is reading.
 */
public final class StateCursor implements AutoCloseable {
    private final StoreReader reader;
    private final QueryHandler queries;
    private final Consumer<StateCursor> onClose;
    private final Supplier<View> rows;
    private final long now;
    private final long revision;
    private final long appliedIndex;
    private final int version;
    private @Nullable ReadContext context;
    private boolean closed;

    /**
     * @param rows creates the view of the reader, when a thread first needs it
     * @param meta the position of the view
     */
    StateCursor(
            StoreReader reader,
            Supplier<View> rows,
            MetaRow meta,
            QueryHandler queries,
            Consumer<StateCursor> onClose) {
        this.reader = reader;
        this.queries = queries;
        this.onClose = onClose;
        this.rows = rows;
        this.now = meta.getLogTime();
        this.revision = meta.getRevision();
        this.appliedIndex = meta.getAppliedIndex();
        this.version = ClusterVersions.of(meta.getVersion());
    }

    /** Returns the index of the last entry that was applied to the state. */
    public long appliedIndex() {
        return appliedIndex;
    }

    /** Returns the revision of the state. */
    public long revision() {
        return revision;
    }

    /** Answers a query from the state; refuses it with CURSOR_LOST if the cursor is closed. */
    public synchronized Answer answer(Query query, Caller caller) {
        return closed ? QueryRefusals.cursorLost().build() : queries.answer(context(), query, caller);
    }

    /**
     * Passes the state to a function, as a caller may see it. The view is valid until the function returns.
     *
     * @throws IllegalStateException if the cursor is closed
     */
    public synchronized <T> T readAs(Caller caller, Function<OperatorView, T> reading) {
        requireOpen();
        return reading.apply(new OperatorView(context(), queries, caller));
    }

    /** Returns the cluster version of the state. */
    public int version() {
        return version;
    }

    /**
     * Returns up to {@code limit} sessions with greater ids than {@code after}, in the order of their ids.
     *
     * @throws IllegalStateException if the cursor is closed
     */
    public synchronized List<SessionSummary> sessions(long after, int limit) {
        requireOpen();
        return new SessionSummaries(context(), queries.policy()).page(after, limit);
    }

    /**
     * Returns the holdings and waits of a session; null if there is no such session.
     *
     * @throws IllegalStateException if the cursor is closed
     */
    public synchronized @Nullable SessionDetail session(long session) {
        requireOpen();
        return new SessionSummaries(context(), queries.policy()).detail(session);
    }

    /**
     * Returns the waits for locks, and their cycles.
     *
     * @throws IllegalStateException if the cursor is closed
     */
    public synchronized WaitGraph waitGraph() {
        requireOpen();
        return LockWaitGraph.of(context());
    }

    /**
     * Returns the usage of the whole state, of the first segments of names and of the prefixes with quotas.
     *
     * @throws IllegalStateException if the cursor is closed
     */
    public synchronized UsageReport usage() {
        requireOpen();
        return new UsageReports(context().view()).overview();
    }

    /**
     * Returns the usage of a prefix, or a part of it.
     *
     * @param after the {@code next} of the previous part; empty for the first one
     * @throws IllegalStateException if the cursor is closed
     */
    public synchronized UsageReport usage(String prefix, String after) {
        requireOpen();
        return new UsageReports(context().view()).of(prefix, after);
    }

    /**
     * Returns the name that decides the rights to an object. It never changes. It is empty for an anonymous object,
     * and null if there is no such object or if the cursor is closed.
     */
    public synchronized @Nullable String nameForRights(long object) {
        ObjectRow row = closed ? null : ObjectRegistry.find(context().view(), new ObjectId(object));
        return row == null ? null : ObjectRights.nameOf(row);
    }

    /**
     * Returns the events of a watch after a position; see {@link HistoryReader#read}. The cursor must be one of {@link
     * Kernel#openCursor}, because an entry writes its events at its end.
     *
     * @throws IllegalStateException if the cursor is closed
     */
    public synchronized HistoryPage history(WatchFilter filter, long after, long maxBytes) {
        requireOpen();
        return new HistoryReader(context().view(), revision).read(filter, after, maxBytes);
    }

    /** Returns whether an object has this name; false if the cursor is closed. */
    public synchronized boolean hasName(String name) {
        return !closed && context().view().get(Tables.NAMES, Tables.NAMES.key(name)) != null;
    }

    /**
     * Returns the encoded rows of all tables that follow a key, about 1 MiB of them. An empty key selects the first
     * page. An empty page is the last one.
     *
     * @throws IllegalStateException if the cursor is closed
     */
    public synchronized List<StoreReader.Found> rowsAfter(byte[] key) {
        requireOpen();
        List<StoreReader.Found> page = new ArrayList<>();
        try (StoreReader.RowIterator rows = reader.scan(Arrays.copyOf(key, key.length + 1), new byte[] {(byte) 0xff})) {
            long bytes = 0;
            while (bytes < Limits.PAGE_BYTES && rows.next()) {
                StoreReader.Found row = new StoreReader.Found(rows.key(), rows.value());
                page.add(row);
                bytes += row.key().length + row.value().length;
            }
        }
        return page;
    }

    private ReadContext context() {
        if (context == null) {
            context = new ReadContext(rows.get(), now, revision);
        }
        return context;
    }

    private void requireOpen() {
        if (closed) {
            throw new IllegalStateException("the node has stopped or installed a snapshot meanwhile; try again");
        }
    }

    @Override
    public void close() {
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
            reader.close();
        }
        onClose.accept(this);
    }
}
