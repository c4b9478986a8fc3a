// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.stream;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.holdfast.protocol.v1.KeepAliveAnswer;
import io.holdfast.protocol.v1.Result;
import io.holdfast.protocol.v1.Results;
import io.holdfast.protocol.v1.ServerFrame;
import java.util.ArrayDeque;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Queue of frames for one client. The transport receives a frame only while it is ready, so it holds at most 32 KiB and
 * one frame in direct memory. The others wait here, where they share their bytes with the results of the state machine.
 *
 * <p>The transport counts a frame until the frame is in the socket's buffer. The ready handler runs when it becomes
 * ready again. It must call {@link #drain}.
 *
 * <p>Safe for any thread.
 */
final class FrameQueue {
    /** Maximum bytes of results in one frame. A larger result has its own frame. */
    private static final int FRAME_BYTES = 256 << 10;

    /** Upper bound on the bytes that a frame adds to a result: tags and lengths of both. */
    private static final int RESULT_BYTES = 16;

    private record Queued(ServerFrame frame, int bytes) {}

    private final ServerCallStreamObserver<ServerFrame> out;
    /** Unsent bytes of all streams of the node, including this one. */
    private final AtomicLong allUnsentBytes;

    private final ArrayDeque<Queued> queue = new ArrayDeque<>();
    private Results.@Nullable Builder results;
    private int resultsBytes;
    private boolean flushDue;
    private @Nullable ServerFrame keepAlive;
    /** Bytes that the transport has received and not sent. */
    private long handedBytes;

    private volatile long unsentBytes;
    private volatile long readAt = System.nanoTime();
    private boolean closed;

    FrameQueue(ServerCallStreamObserver<ServerFrame> out, AtomicLong allUnsentBytes) {
        this.out = out;
        this.allUnsentBytes = allUnsentBytes;
    }

    /** Returns the bytes that wait in this queue or in the transport. */
    long unsentBytes() {
        return unsentBytes;
    }

    /**
     * Returns when the client last read anything, or had nothing to read, by {@link System#nanoTime}.
     */
    long readAt() {
        return readAt;
    }

    synchronized boolean isClosed() {
        return closed;
    }

    /** Adds a result to the next frame. Returns whether it is the first one since the last {@link #flush}. */
    synchronized boolean add(Result result, int serializedBytes) {
        if (closed) {
            return false;
        }
        int bytes = RESULT_BYTES + serializedBytes;
        Results.Builder frame = results;
        if (frame != null && resultsBytes + bytes > FRAME_BYTES) {
            enqueueResults();
            drain(); // a fast client receives results while their entry is being applied
            frame = null;
        }
        results = (frame == null ? Results.newBuilder() : frame).addResults(result);
        resultsBytes += bytes;
        count(bytes);
        boolean first = !flushDue;
        flushDue = true;
        return first;
    }

    /** Sends the results that were added, while the transport is ready. */
    synchronized void flush() {
        flushDue = false;
        enqueueResults();
        drain();
    }

    private void enqueueResults() {
        Results.Builder frame = results;
        results = null;
        if (frame != null) {
            queue.add(new Queued(ServerFrame.newBuilder().setResults(frame).build(), resultsBytes));
            resultsBytes = 0;
        }
    }

    /** Sends a frame after the frames that wait. */
    synchronized void send(ServerFrame frame) {
        if (!closed) {
            int bytes = frame.getSerializedSize();
            enqueueResults();
            queue.add(new Queued(frame, bytes));
            count(bytes);
            drain();
        }
    }

    /**
     * Sends the answer to a keep-alive before the frames that wait. It replaces an earlier answer that is not sent yet.
     */
    synchronized void answerKeepAlive(long nonce, int restMillis) {
        if (!closed) {
            keepAlive = ServerFrame.newBuilder()
                    .setKeepAlive(KeepAliveAnswer.newBuilder().setNonce(nonce).setRestMillis(restMillis))
                    .build();
            drain();
        }
    }

    /** Passes frames to the transport while it is ready. */
    synchronized void drain() {
        if (closed || !out.isReady()) {
            return;
        }
        readAt = System.nanoTime();
        count(-handedBytes);
        handedBytes = 0;
        ServerFrame answer = keepAlive;
        keepAlive = null;
        if (answer != null) {
            out.onNext(answer);
        }
        while (out.isReady()) {
            Queued next = queue.poll();
            if (next == null) {
                return;
            }
            handedBytes = next.bytes();
            out.onNext(next.frame());
            if (out.isReady()) {
                count(-handedBytes);
                handedBytes = 0;
            }
        }
    }

    /** Drops the frames that wait, sends a last frame, and ends the stream. */
    synchronized void end(ServerFrame last) {
        if (!closed) {
            close();
            out.onNext(last);
            out.onCompleted();
        }
    }

    /** Drops the frames that wait, and ends the stream with a status. */
    synchronized void end(Status status) {
        if (!closed) {
            close();
            out.onError(status.asRuntimeException());
        }
    }

    /**
     * Drops the frames that wait, because the client has ended the stream or has disconnected.
     *
     * @param complete whether the client has half-closed the stream, so that the server must complete it
     */
    synchronized void end(boolean complete) {
        if (!closed) {
            close();
            if (complete) {
                out.onCompleted();
            }
        }
    }

    private void close() {
        closed = true;
        queue.clear();
        results = null;
        keepAlive = null;
        count(-unsentBytes);
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // guarded by this object
    private void count(long bytes) {
        if (unsentBytes == 0 && bytes > 0) {
            readAt = System.nanoTime(); // a client that waited for its turn has not stalled
        }
        unsentBytes += bytes;
        allUnsentBytes.addAndGet(bytes);
    }
}
