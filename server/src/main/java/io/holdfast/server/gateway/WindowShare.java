// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.gateway;

/**
 * Share of a {@link RequestWindow} that one request uses until it is applied.
 *
 * @param cost bytes of the request, and the estimated bytes of its result
 */
record WindowShare(RequestWindow window, long cost) {
    /** Releases the share, because the request was applied. From then on, the actual size of its result counts. */
    void release() {
        window.release(cost);
    }

    /** Returns another share of the same cost, which must be released too. */
    WindowShare copy() {
        return window.take(cost);
    }
}
