// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.watch;

import io.holdfast.client.lifecycle.Lifecycle;

/** A watch that was started. It is safe for use by multiple threads. */
public interface WatchHandle extends AutoCloseable {
    /**
     * Returns the position of the watch: all its changes up to this revision were delivered, and no later one. A batch
     * counts as delivered when it was taken, or when the listener has returned. The position never decreases, and also
     * advances while nothing changes. Does not block, and also works after the end of the watch.
     */
    long revision();

    /** Returns the {@link #revision} with the id of its cluster. Does not block. */
    default WatchPosition position() {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement this method");
    }

    /** Returns whether the watch is active, resumes or has ended, and why. Does not block. */
    default Lifecycle lifecycle() {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement this method");
    }

    /**
     * Ends the watch. Does not block, and does nothing if the watch has ended. A call of the listener that is under way
     * is the last one.
     */
    @Override
    void close();
}
