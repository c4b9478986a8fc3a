// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.log;

import io.holdfast.protocol.SessionId;
import io.holdfast.protocol.ValueParts;
import io.holdfast.server.access.UserShares;
import io.holdfast.statemachine.access.Call;
import io.holdfast.statemachine.core.ApplyResult;
import io.holdfast.statemachine.core.ReadContext;
import io.holdfast.statemachine.log.LogItem;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Request that waits for a position in the log. The requests of one {@linkplain #lane lane} keep their order. */
public interface GatewayRequest {
    /** Lane of the requests of operators, and of the node itself. */
    Object NODE = new Object();

    /**
     * Returns the key of the lane in the {@link FairQueue}: the {@link SessionId} for a request that must follow the
     * earlier requests of that session, {@link #NODE}, or a new object for a request that must follow no other.
     */
    default Object lane() {
        return NODE;
    }

    /** Returns the user whose turn the request needs. */
    default long user() {
        WindowShare share = share();
        return share == null ? UserShares.NO_USER : share.window().user();
    }

    /** Returns whether this request must be the last one of its entry, because it needs the state after the entry. */
    default boolean isLast() {
        return false;
    }

    /** Returns whether this request may occupy the thread that applies entries for several milliseconds. */
    default boolean isSlow() {
        return false;
    }

    /** Returns whether this request needs a log entry. Other requests need only a confirmed leader. */
    default boolean needsEntry() {
        return !(this instanceof StateRead || this instanceof CommitCallback);
    }

    /** Returns the bytes that count against the limits of a batch and of the queue. */
    int bytes();

    /** Returns the estimated size of the answer to a query; else 0. Outcomes count as work of the entry. */
    default long answerBytes() {
        return 0;
    }

    /** Returns the share of a window to release after this request is applied; null if there is none. */
    default @Nullable WindowShare share() {
        return null;
    }

    /** Appends an item to the log. It has the key of its estimate of work, because several steps read that. */
    record Append(LogItem item, int bytes, @Nullable WindowShare share, long workKey) implements GatewayRequest {
        /** Minimum size of an item whose parts are counted. Counting would slow down smaller items too much. */
        private static final int COUNTED_BYTES = 512;

        /** Bytes that a part of a value adds. Followers parse all items of an entry, whatever its budget of work. */
        private static final int PART_BYTES = 12;

        public Append(LogItem item, int bytes) {
            this(item, bytes, null, WorkEstimates.key(item));
        }

        public static Append of(LogItem item) {
            return new Append(item, item.getSerializedSize());
        }

        public static Append of(LogItem item, WindowShare share) {
            return of(item, share, WorkEstimates.key(item));
        }

        /** Returns the request for an item whose command has this description. */
        public static Append of(LogItem item, WindowShare share, Call<?, ?> call) {
            return of(item, share, WorkEstimates.key(item, call.operation()));
        }

        private static Append of(LogItem item, WindowShare share, long workKey) {
            int bytes = item.getSerializedSize();
            int parts =
                    bytes < COUNTED_BYTES ? 0 : ValueParts.in(item.getCommand().getCommand());
            return new Append(item, bytes + PART_BYTES * parts, share, workKey);
        }

        @Override
        public Object lane() {
            return switch (item.getItemCase()) {
                case COMMAND -> new SessionId(item.getCommand().getSession());
                case ACKNOWLEDGE -> new SessionId(item.getAcknowledge().getSession());
                case CLOSE -> new SessionId(item.getClose().getSession());
                case EXPIRE ->
                    item.getExpire().getSessionsCount() == 1
                            ? new SessionId(item.getExpire().getSessions(0))
                            : NODE;
                default -> NODE;
            };
        }
    }

    /**
     * Appends an item that opens a session.
     *
     * @param begin is called when the request has its turn, and returns false if the session is no longer needed
     */
    record SessionOpening(LogItem item, BooleanSupplier begin) implements GatewayRequest {
        @Override
        public long user() {
            return item.getOpen().getUser();
        }

        @Override
        public Object lane() {
            return new Object();
        }

        @Override
        public int bytes() {
            return item.getSerializedSize();
        }
    }

    /**
     * Appends an item that starts a garbage collection, or joins the one that runs. The future completes at its end.
     */
    record GarbageCollection(LogItem item, CompletableFuture<ApplyResult.CollectionResult> result)
            implements GatewayRequest {
        @Override
        public int bytes() {
            return item.getSerializedSize();
        }
    }

    /**
     * Runs an action when its batch confirms that this node still leads. Earlier items may not be
     * applied yet.
     */
    record CommitCallback(Runnable action) implements GatewayRequest {
        @Override
        public int bytes() {
            return 0;
        }
    }

    /**
     * Passes the state at its position to a reader.
     *
     * @param after the session whose earlier requests come first; null for none
     */
    record StateRead(
            Consumer<ReadContext> reader,
            @Nullable SessionId after,
            @Nullable WindowShare share) implements GatewayRequest {
        public StateRead(Consumer<ReadContext> reader) {
            this(reader, null, null);
        }

        @Override
        public Object lane() {
            return after == null ? new Object() : after;
        }

        @Override
        public int bytes() {
            return 0;
        }
    }
}
