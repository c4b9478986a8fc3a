// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.session;

import io.holdfast.client.internal.transport.Observers;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Options of a client.
 *
 * @param addresses the configured addresses as {@code host:port}; at least one
 * @param clientName the name of the client that {@code inspect} shows
 * @param hostName the host name of the client that {@code inspect} shows
 * @param ttl the requested time to live of the session; zero for the default of the server
 * @param connectTimeout maximum time that a call waits for a session
 * @param maxQueued maximum number of asynchronous calls that wait to be sent
 * @param nanoTime the monotonic clock, as {@link System#nanoTime()}
 */
public record SessionOptions(
        List<String> addresses,
        String clientName,
        String hostName,
        Duration ttl,
        Duration connectTimeout,
        int maxQueued,
        LongSupplier nanoTime,
        Observers observers) {
    public SessionOptions {
        addresses = List.copyOf(addresses);
    }
}
