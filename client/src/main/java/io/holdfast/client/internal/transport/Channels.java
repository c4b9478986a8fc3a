// SPDX-License-Identifier: Apache-2.0
package io.holdfast.client.internal.transport;

import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import java.util.concurrent.ScheduledFuture;
import org.jspecify.annotations.Nullable;

/** Creates gRPC channels to nodes. Tests replace it. */
public interface Channels extends AutoCloseable {
    /**
     * Creates a channel. The channel is not connected yet. The caller must shut it down.
     *
     * @param progress receives the progress of each connection
     * @throws IllegalArgumentException if an address is invalid
     */
    ManagedChannel open(Route route, ConnectProgress progress);

    /** Creates a channel like {@link #open(Route, ConnectProgress)}, without a report of its progress. */
    default ManagedChannel open(Route route) {
        return open(route, new ConnectProgress());
    }

    /**
     * Creates a channel for the streams of a session. Each call has its own connection, which ends with it.
     *
     * @param progress receives the progress of each connection
     * @throws IllegalArgumentException if an address is invalid
     */
    Channel forStreams(Route route, ConnectProgress progress);

    /**
     * Runs a task after the transport has written the messages that the calling thread has sent. The task must not
     * block.
     */
    default void afterSending(Runnable task) {
        task.run();
    }

    /** Runs a task that does not block on the transport's thread, after a delay. Returns null if it has no timers. */
    default @Nullable ScheduledFuture<?> schedule(Runnable task, long delayNanos) {
        return null;
    }

    /** Returns why a connection or call has failed, as the end of a sentence that begins with the address. */
    default String failure(Status status, ConnectProgress.Step step) {
        return ConnectFailure.text(status, step);
    }

    /** Returns whether all channels send the same token. */
    default boolean hasFixedToken() {
        return false;
    }

    /** Releases shared resources. All channels must be shut down before. */
    @Override
    void close();
}
