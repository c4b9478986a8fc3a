// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import io.holdfast.protocol.v1.ServerFrame;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/**
 * Frames of a connection that wait while the client searches for another one. They contain at most one notice, and the
 * answers to the requests and keep-alives in flight. This class is thread-safe.
 */
final class KeptFrames {
    private final Deque<ServerFrame> frames = new ArrayDeque<>();

    /** Number of searches whose frames were not released yet. The next search can begin before a release runs. */
    private volatile int searches;

    private boolean endsWithAnswer;

    /** Keeps all frames until the matching call of {@link #release}. */
    synchronized void begin() {
        searches++;
        endsWithAnswer = false;
    }

    /** Returns false if the caller must handle the frame itself. */
    boolean keep(ServerFrame frame) {
        return searches > 0 && add(frame);
    }

    private synchronized boolean add(ServerFrame frame) {
        if (searches == 0) {
            return false;
        }
        if (frame.hasNotice()) { // a leader without a majority sends these too
            frames.removeIf(ServerFrame::hasNotice);
        } else {
            endsWithAnswer = frame.hasKeepAlive() || frame.hasResults();
        }
        frames.add(frame);
        return true;
    }

    /** Returns whether the leader has answered since {@link #begin}, and has not ended the stream afterwards. */
    synchronized boolean hasAnswer() {
        return endsWithAnswer;
    }

    /** Passes the frames on in their order, and before any later frame. */
    synchronized void release(Consumer<ServerFrame> receiver) {
        if (searches == 1) {
            for (ServerFrame frame = frames.poll(); frame != null; frame = frames.poll()) {
                receiver.accept(frame);
            }
        }
        searches--;
    }
}
