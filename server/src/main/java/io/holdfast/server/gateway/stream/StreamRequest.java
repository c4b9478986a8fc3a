// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import io.holdfast.protocol.v1.Query;
import io.holdfast.server.gateway.log.GatewayRequest;
import io.holdfast.server.gateway.log.SlowQueries;
import io.holdfast.server.gateway.log.WindowShare;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Request whose answer goes to the stream that has sent it. */
public sealed interface StreamRequest extends GatewayRequest {
    SessionStream stream();

    @Override
    default Object lane() {
        return Objects.requireNonNull(stream().session());
    }

    /** Answers a query from the state at its position. */
    record QueryRequest(
            Query query,
            SessionStream stream,
            int bytes,
            @Nullable WindowShare share,
            boolean isSlow) implements StreamRequest {
        public QueryRequest(Query query, SessionStream stream, int bytes, @Nullable WindowShare share) {
            this(query, stream, bytes, share, SlowQueries.contains(query));
        }

        @Override
        public boolean needsEntry() {
            return false;
        }

        @Override
        public long answerBytes() {
            return share == null ? 0 : share.cost();
        }
    }

    /** Opens a cursor on the state at its position. */
    record CursorRequest(
            long id,
            SessionStream stream,
            int bytes,
            @Nullable WindowShare share) implements StreamRequest {
        @Override
        public boolean isLast() {
            return true;
        }
    }
}
