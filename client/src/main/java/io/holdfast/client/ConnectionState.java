// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client;

/**
 * State of a client's session, according to the client's own clock.
 *
 * <p>The state changes from {@link #CONNECTED} to {@link #SUSPENDED} and back while the cluster is unreachable for a
 * short time. It changes to {@link #LOST} when the session expires, and to {@link #CONNECTED} again when a new session
 * is open.
 */
public enum ConnectionState {
    /** The session is alive, and the client holds everything that it has acquired. */
    CONNECTED,
    /**
     * The client has received no answer for the grace period (default: 2 s). It may or may not still hold what it has
     * acquired: {@code isHeld()} returns false, and guarded commands wait.
     */
    SUSPENDED,
    /**
     * The session has ended. The cluster releases everything that it held. The client opens a new session. A client
     * that {@linkplain HoldfastClientBuilder#connectLazily connects lazily} begins in this state.
     */
    LOST,
    /** The application has closed the client. */
    CLOSED
}
