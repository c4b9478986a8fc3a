// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.concurrent;

/**
 * Checks whether a thread has enough stack for a call. A thread can send the requests of all threads, and a stack
 * overflow during this would damage the shared data structures.
 */
public final class StackSpace {
    /**
     * Number of test frames for sending. Each of them uses 240 bytes when it is interpreted, and about 130 bytes when
     * it is compiled. Sending a message uses about 80 frames of the transport and the JDK.
     */
    private static final int TO_SEND = 220;

    private static final int TO_QUEUE = 48;

    private StackSpace() {}

    /**
     * Does nothing if the stack has room to send requests.
     *
     * @throws StackOverflowError otherwise; nothing has changed
     */
    public static void requireToSend() {
        var _ = descend(TO_SEND, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12);
    }

    /**
     * Does nothing if the stack has room to leave a request to another thread, and later to cancel it.
     *
     * @throws StackOverflowError otherwise; nothing has changed
     */
    public static void requireToQueue() {
        var _ = descend(TO_QUEUE, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12);
    }

    /**
     * Does nothing if the stack has room to leave a wait to another thread, and later the release of its grant.
     *
     * @throws StackOverflowError otherwise; nothing has changed
     */
    public static void requireToWait() {
        var _ = descend(2 * TO_QUEUE, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12);
    }

    /** Returns whether the stack has room to send requests. */
    public static boolean isEnoughToSend() {
        try {
            requireToSend();
            return true;
        } catch (StackOverflowError e) {
            return false;
        }
    }

    /**
     * Calls itself recursively. The frames are large because all parameters are used after the call, in an expression
     * that the compiler cannot compute before it.
     */
    private static long descend(
            int frames,
            long a,
            long b,
            long c,
            long d,
            long e,
            long f,
            long g,
            long h,
            long i,
            long j,
            long k,
            long l) {
        if (frames == 0) {
            return a;
        }
        long deeper = descend(frames - 1, b, c, d, e, f, g, h, i, j, k, l, a);
        return ((((((((((((deeper ^ a) + b) ^ c) + d) ^ e) + f) ^ g) + h) ^ i) + j) ^ k) + l);
    }
}
