// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client;

/**
 * Receives the changes of a client's connection state.
 *
 * <pre>{@code
 * client.addListener((now, before) -> {
 *     if (now == ConnectionState.LOST) {
 *         worker.stop(); // this client no longer holds its locks
 *     }
 * });
 * }</pre>
 *
 * <p>The client calls each listener on the callback executor, one call at a time and in the order of the changes. A
 * listener that blocks delays only its own later calls, of which the client keeps the last 4,096. A
 * listener may call the client. An exception that a listener throws is logged and otherwise ignored. The call comes
 * shortly after the change. Code that needs the current state calls {@link HoldfastClient#state()}
 * or {@code isHeld()}.
 */
@FunctionalInterface
public interface ConnectionListener {
    /**
     * Called after the state has changed.
     *
     * @param now the new state
     * @param before the previous state
     */
    void stateChanged(ConnectionState now, ConnectionState before);
}
