// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway.log;

/**
 * Share of the window of its stream that one request uses until it is applied.
 *
 * @param cost bytes of the request, and the estimated bytes of its result
 * @param largeResult the estimated bytes of its result if it is large; else 0
 */
public record WindowShare(Window window, long cost, int largeResult) {
    /** Window that limits the requests of one stream. */
    public interface Window {
        /** Takes a share, even if the window is full. */
        WindowShare take(long cost, int largeResult);

        void release(WindowShare share);

        /** Returns the user of the stream. Does not block. */
        long user();

        /**
         * Returns whether the stream has ended and its credentials are no longer valid. A true result never changes, so
         * the commands that are dropped leave no gap. Only the thread that appends calls this method.
         */
        boolean isRevoked();

        /**
         * Ends the stream, so that its client sends all commands without an outcome again. Returns false, and does
         * nothing, for a client that cannot do that, or that closes its session.
         */
        boolean withdraw();

        /** Returns whether {@link #withdraw} has succeeded. Then no further command of the stream enters the log. */
        boolean isWithdrawn();
    }

    /** Releases the share, because the request was applied. From then on, the actual size of its result counts. */
    public void release() {
        window.release(this);
    }

    /** Returns another share of the same cost, which must be released too. */
    public WindowShare copy() {
        return window.take(cost, largeResult);
    }
}
