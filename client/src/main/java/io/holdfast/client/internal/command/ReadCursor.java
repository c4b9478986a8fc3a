// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.command;

import io.holdfast.client.internal.session.CursorLostException;
import io.holdfast.client.internal.session.PendingRequest;
import io.holdfast.client.internal.session.Session;
import io.holdfast.protocol.v1.CloseCursor;
import io.holdfast.protocol.v1.Query;
import org.jspecify.annotations.Nullable;

/**
 * A view of the cluster's state at one point in time, which the leader keeps until the cursor is closed. This class is
 * thread-safe.
 */
public final class ReadCursor implements AutoCloseable {
    private final Session session;
    private final long number;
    private final long revision;

    ReadCursor(Session session, long number, long revision) {
        this.revision = revision;
        this.session = session;
        this.number = number;
    }

    /** Returns the revision of the state. */
    public long revision() {
        return revision;
    }

    /**
     * Sends a query that is answered from the cursor's state.
     *
     * @throws CursorLostException if the connection of the cursor was lost, or the cursor was not used for a minute
     */
    public <T extends @Nullable Object> T query(TypedQuery<T> typedQuery) {
        Query.Builder query = typedQuery.query().setCursor(number);
        return typedQuery
                .reader()
                .apply(session.submit(PendingRequest.cursorQuery(query), false)
                        .awaitUninterruptibly()
                        .answer());
    }

    /** Closes the cursor without waiting for the leader. */
    @Override
    public void close() {
        Query.Builder query = Query.newBuilder().setCursor(number).setCloseCursor(CloseCursor.getDefaultInstance());
        var _ = session.submit(PendingRequest.cursorQuery(query), false);
    }
}
