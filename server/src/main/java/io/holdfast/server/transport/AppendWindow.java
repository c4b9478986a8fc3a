// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.transport;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;

/**
 * Requests of a {@link Replicator} that wait for their replies. On a fast network there is at most one. On a slow
 * network, further ones follow over the same connection, and the follower answers them in their order.
 *
 * <p>Only the thread of the replicator uses it. That thread cannot wait for a reply and an entry at once, so it polls.
 */
final class AppendWindow {
    static final int MAX_REQUESTS = 8;

    /** Size after which a request takes no further entry, and the window no further request. */
    static final int BYTES = 1 << 20;

    /** Lowest speed of a link with which requests do not time out. */
    private static final int BYTES_PER_MILLI = 64;

    private static final int POLLS_PER_ROUND_TRIP = 16;
    private static final int MAX_POLL_MILLIS = 10;

    private final Deque<Sent> sent = new ArrayDeque<>();
    private final PeerLink link;
    private final NetworkDelay delay;
    private final int timeoutMillis;
    private int bytes;

    /** Recent time of a request with entries, without the round trip of the network. */
    private long serviceNanos;

    /** Request with the entries from {@code first} until before {@code end}, and its {@link System#nanoTime}. */
    record Sent(long first, long end, int bytes, long at) {}

    AppendWindow(PeerLink link, NetworkDelay delay, int timeoutMillis) {
        this.link = link;
        this.delay = delay;
        this.timeoutMillis = timeoutMillis;
    }

    boolean isEmpty() {
        return sent.isEmpty();
    }

    Sent oldest() {
        return sent.getFirst();
    }

    Sent newest() {
        return sent.getLast();
    }

    void send(long first, AppendEntriesRequestProto request) throws IOException {
        sent.add(new Sent(first, first + request.getEntriesCount(), request.getSerializedSize(), System.nanoTime()));
        bytes += request.getSerializedSize();
        link.send(FrameType.APPEND, request, timeoutMillis + bytes / BYTES_PER_MILLI);
    }

    /** Returns whether another request may follow: the window has room, and the network explains the wait so far. */
    boolean isOpen() {
        return System.nanoTime() - oldest().at() < 2 * delay.nanos() && sent.size() < MAX_REQUESTS && bytes < BYTES;
    }

    /** Returns whether another request would find the follower idle. It syncs each request by itself. */
    boolean isDue() {
        return System.nanoTime() - newest().at() >= serviceNanos;
    }

    /** Waits for a small part of a round trip, and returns whether a reply is arriving. */
    boolean poll() throws IOException {
        long millis = TimeUnit.NANOSECONDS.toMillis(delay.nanos() / POLLS_PER_ROUND_TRIP);
        return link.awaitReply((int) Math.max(1, Math.min(MAX_POLL_MILLIS, millis)));
    }

    /** Waits for the reply to the oldest request, and removes that request. */
    AppendEntriesReplyProto receive() throws IOException {
        byte[] reply = link.receive(timeoutMillis + oldest().bytes() / BYTES_PER_MILLI);
        Sent answered = sent.remove();
        bytes -= answered.bytes();
        long nanos = System.nanoTime() - answered.at();
        delay.called(nanos);
        if (answered.end() > answered.first()) {
            serviceNanos = (3 * serviceNanos + Math.max(0, nanos - delay.nanos())) / 4;
        }
        return AppendEntriesReplyProto.parseFrom(reply);
    }

    /** Gives up the remaining requests with their connection, so that no later request gets their replies. */
    void clear() {
        if (!sent.isEmpty()) {
            sent.clear();
            bytes = 0;
            link.disconnect();
        }
    }
}
