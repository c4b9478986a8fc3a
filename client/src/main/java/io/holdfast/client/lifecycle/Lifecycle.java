// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.lifecycle;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The state of a watch, cache, candidacy, observer or registration. Each of them resumes by itself when the cause of a
 * failure has passed, and ends if the cause cannot pass. The methods are thread-safe and do not block.
 *
 * <pre>{@code
 * registration.lifecycle().onFailure(cause -> server.shutdown());
 * boolean ready = cache.lifecycle().state() == Lifecycle.State.ACTIVE;
 * }</pre>
 */
public interface Lifecycle {
    /** The states. Only {@link #ENDED} is final. */
    enum State {
        /** The client is connected, and has detected no failure. A candidacy is also active as a standby. */
        ACTIVE,
        /** The client tries again until the {@linkplain #cause cause} has passed. */
        RESUMING,
        /** The part was closed, or has failed for good. A watch still delivers the batches that it has received. */
        ENDED
    }

    /** Returns the current state. */
    State state();

    /** Returns why it is resuming or has ended; null while it is active, and after its own {@code close}. */
    @Nullable
    Throwable cause();

    /**
     * Adds a listener for any end except its own {@code close}. Closing the client counts, with a {@link
     * io.holdfast.client.errors.ClientClosedException}. The listener is called once, also if it is added after the end.
     * It runs on a thread of the client, or in the calling thread if the client is closed. It may block, and its
     * exception is logged.
     */
    void onFailure(Consumer<? super Throwable> listener);
}
