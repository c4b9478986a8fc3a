// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import io.holdfast.server.metrics.LimitMetrics;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Streams of a node whose clients have sent no message yet, limited to {@code limits.unopened-connections}. Session
 * streams and keep-alive streams count together.
 *
 * <p>A new stream above the limit ends the oldest one. So a program that only opens streams cannot exclude clients,
 * which send their first message at once.
 *
 * <p>Safe for any thread.
 */
final class UnopenedStreams {
    static final String NAME = "limits.unopened-connections";
    /** Seconds after which a stream without a message is ended. */
    static final long FIRST_MESSAGE_SECONDS = 5;

    private static final long FIRST_MESSAGE_NANOS = TimeUnit.SECONDS.toNanos(FIRST_MESSAGE_SECONDS);

    private final int limit;
    private final LimitMetrics metrics;
    /** Streams with the time at which each was opened, oldest first. Guarded by itself. */
    private final Map<Stream, Long> streams = new LinkedHashMap<>();

    /** A stream that can be ended before its first message. */
    interface Stream {
        /**
         * Ends the stream, because its client has not sent a message in time. Any thread may call this method, even
         * after the end of the stream. The end must call {@link UnopenedStreams#remove}.
         *
         * @param detail the reason, for the client
         */
        void refuseUnopened(String detail);
    }

    UnopenedStreams(int limit, LimitMetrics metrics) {
        this.limit = limit;
        this.metrics = metrics;
        metrics.watch(NAME, limit, this, UnopenedStreams::size);
    }

    /**
     * Adds a new stream, and ends the oldest one if there are too many.
     *
     * @param now by {@link System#nanoTime}
     */
    void add(Stream stream, long now) {
        Stream oldest = addAndRemoveExcess(stream, now);
        if (oldest != null) {
            refuse(
                    oldest,
                    "This node has reached its limit of " + limit + " streams without a message (" + NAME
                            + "), and this stream is the oldest. Send Hello or a keep-alive at once, or raise the limit"
                            + " on all nodes.");
        }
    }

    private @Nullable Stream addAndRemoveExcess(Stream stream, long now) {
        synchronized (streams) {
            streams.put(stream, now);
            Stream oldest = streams.size() > limit ? streams.keySet().iterator().next() : null;
            streams.remove(oldest); // otherwise other threads would choose it too, until it has ended
            return oldest;
        }
    }

    /** Removes a stream that has received its first message, or that has ended. */
    void remove(Stream stream) {
        synchronized (streams) {
            streams.remove(stream);
        }
    }

    /**
     * Ends the streams that have sent no message for {@value #FIRST_MESSAGE_SECONDS} seconds.
     *
     * @param now by {@link System#nanoTime}
     */
    void endSilent(long now) {
        List<Stream> silent = new ArrayList<>();
        synchronized (streams) {
            for (Map.Entry<Stream, Long> next : streams.entrySet()) {
                if (now - next.getValue() <= FIRST_MESSAGE_NANOS) {
                    break;
                }
                silent.add(next.getKey());
            }
        }
        silent.forEach(stream -> refuse(
                stream,
                "No message arrived within " + FIRST_MESSAGE_SECONDS
                        + " s after the start of the stream. Open another stream, and send Hello or a keep-alive at"
                        + " once."));
    }

    /** Refuses a stream. Must be called without the lock, because the end of a stream calls {@link #remove}. */
    private void refuse(Stream stream, String detail) {
        metrics.refused(NAME);
        stream.refuseUnopened(detail);
    }

    /** Returns the number of streams without a message. */
    int size() {
        synchronized (streams) {
            return streams.size();
        }
    }
}
