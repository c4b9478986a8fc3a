// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import io.holdfast.protocol.SessionId;
import io.holdfast.server.config.NodeConfig;
import io.holdfast.server.gateway.admission.RequestRate;
import io.holdfast.server.gateway.log.Batcher;
import io.holdfast.server.metrics.LimitMetrics;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** Limits the memory of all streams of a node: requests that wait, and results that clients have not read. */
final class FlowControl {
    /** Bytes of unsent results above which a stream is ended. */
    private static final long UNSENT_BYTES_PER_STREAM = 16L << 20;

    /** Name of the limit {@link #UNSENT_BYTES_PER_STREAM} in metrics and messages. */
    private static final String UNSENT_PER_STREAM = "unsent-bytes-per-stream";

    private static final String UNSENT = "limits.unsent-bytes";
    private static final String QUEUED = "limits.queued-bytes";

    /** Time without reading results after which a client is stalled. */
    private static final long STALLED_NANOS = 2_000_000_000;

    private final NodeConfig.Limits limits;
    private final Batcher batcher;
    private final Set<SessionStream> open = ConcurrentHashMap.newKeySet();
    private final Set<SessionStream> paused = ConcurrentHashMap.newKeySet();
    private final RequestWindow.Totals totals;

    FlowControl(NodeConfig.Limits limits, Batcher batcher) {
        this.limits = limits;
        this.batcher = batcher;
        this.totals = new RequestWindow.Totals(limits.unsentBytes());
    }

    /** Registers the gauges of the limits. */
    void watch(LimitMetrics metrics) {
        metrics.watch(QUEUED, limits.queuedBytes(), this, FlowControl::queuedBytes);
        metrics.watch(
                UNSENT, limits.unsentBytes(), this, flow -> flow.totals.unsent().get());
        metrics.watch(UNSENT_PER_STREAM, UNSENT_BYTES_PER_STREAM, this, FlowControl::mostUnsentBytes);
    }

    private long mostUnsentBytes() {
        return open.stream().mapToLong(SessionStream::unsentBytes).max().orElse(0);
    }

    void opened(SessionStream stream) {
        open.add(stream);
    }

    boolean isPaused(SessionStream stream) {
        return paused.contains(stream);
    }

    void gone(SessionStream stream) {
        open.remove(stream);
        paused.remove(stream);
    }

    RequestWindow.Totals totals() {
        return totals;
    }

    /** Returns the bytes of requests that the node holds and that are in no entry yet. */
    long queuedBytes() {
        return totals.waiting().get() + batcher.queuedBytes();
    }

    /** Returns the number of streams that are not read, because they or the node hold too many requests. */
    int paused() {
        return paused.size();
    }

    /** Requests the next frame of the stream, now or when there is room for it. */
    void readOn(SessionStream stream) {
        if (mayRead(stream)) {
            stream.request();
        } else {
            paused.add(stream);
            if (stream.isClosed()) {
                paused.remove(stream);
            }
        }
    }

    /**
     * Returns whether the node holds less than its limit or little of this stream, the stream less than a quarter, and
     * it does not flood.
     */
    private boolean mayRead(SessionStream stream) {
        RequestRate rate = stream.rate();
        return (queuedBytes() < limits.queuedBytes() || holdsLittle(stream))
                && stream.waitingBytes() < limits.queuedBytes() / 4
                && (rate == null || rate.mayRead(System.nanoTime()));
    }

    /**
     * Returns whether the stream has less than its share of half the limit, so that others are the reason why the node
     * is full. Such streams together cannot keep it full.
     */
    private boolean holdsLittle(SessionStream stream) {
        SessionId session = stream.session();
        long bytes = stream.waitingBytes() + (session == null ? 0 : batcher.queuedBytes(session));
        return bytes < limits.queuedBytes() / 2 / Math.max(1, open.size());
    }

    /** Reads the paused streams that have room again. */
    void resumeReading() {
        if (!paused.isEmpty() && queuedBytes() < limits.queuedBytes()) {
            paused.forEach(stream -> {
                if (mayRead(stream) && paused.remove(stream)) {
                    stream.request();
                }
            });
        }
    }

    /** Ends slow streams. This runs for each result, because the results of one entry may exceed the heap. */
    void endIfSlow(SessionStream stream) {
        endSlowReaders();
        if (stream.unsentBytes() > UNSENT_BYTES_PER_STREAM) {
            stream.endSlow(
                    UNSENT_PER_STREAM,
                    "The client has not read " + stream.unsentBytes() + " bytes of its results; the limit is "
                            + UNSENT_BYTES_PER_STREAM + ". Read results faster, or request less at once.");
        }
    }

    /** Ends the largest streams of the user with the most unsent results, down to {@code limits.unsent-bytes}. */
    void endSlowReaders() {
        while (totals.unsent().get() > limits.unsentBytes()) {
            Map<Long, Long> ofUsers = new HashMap<>();
            open.forEach(stream -> ofUsers.merge(stream.identity.caller().user(), stream.unsentBytes(), Long::sum));
            Comparator<SessionStream> byUser = Comparator.comparing(
                    stream -> ofUsers.getOrDefault(stream.identity.caller().user(), 0L));
            Optional<SessionStream> largest =
                    largest(stream -> true, byUser.thenComparingLong(SessionStream::unsentBytes));
            if (largest.isEmpty() || largest.get().unsentBytes() == 0) {
                return;
            }
            largest.get()
                    .endSlow(
                            UNSENT,
                            "The clients of this node have not read " + totals.unsent()
                                    + " bytes of their results, and "
                                    + largest.get().unsentBytes() + " of these belong to this client; " + UNSENT
                                    + " is " + limits.unsentBytes() + ". Read results faster, or request less at"
                                    + " once.");
        }
    }

    /**
     * Ends the stream of a stalled client when the node has no room for more requests. The requests of that client use
     * room that others need, and wait only until the client reads results.
     *
     * @param now by {@link System#nanoTime}
     */
    void endStalled(long now) {
        if (queuedBytes() >= limits.queuedBytes() && totals.waiting().get() >= limits.queuedBytes() / 2) {
            largest(
                            stream -> stream.isStalled(now, STALLED_NANOS),
                            Comparator.comparingLong(SessionStream::waitingBytes))
                    .ifPresent(stream -> stream.endSlow(
                            QUEUED,
                            "The client has read no results for " + (now - stream.readAt()) / 1_000_000
                                    + " ms, while this node has no room for more requests. Read results faster, or"
                                    + " request less at once."));
        }
    }

    private Optional<SessionStream> largest(Predicate<SessionStream> of, Comparator<SessionStream> by) {
        return open.stream().filter(of).max(by);
    }
}
