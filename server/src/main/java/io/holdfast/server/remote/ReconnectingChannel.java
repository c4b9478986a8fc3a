// SPDX-License-Identifier: Apache-2.0
package io.holdfast.server.remote;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import java.util.function.Supplier;

/**
 * Channel whose calls never fail because of an earlier attempt to connect. Safe for any thread.
 *
 * <p>After a failed attempt, a channel of gRPC fails each call with that error until it has connected again, even after
 * {@link ManagedChannel#resetConnectBackoff}. A node that has just started would count as down. So this class replaces
 * a failed channel before the next call.
 */
public final class ReconnectingChannel extends Channel implements AutoCloseable {
    private final Supplier<ManagedChannel> factory;
    private ManagedChannel current;

    /** @param factory returns a new channel to the node */
    public ReconnectingChannel(Supplier<ManagedChannel> factory) {
        this.factory = factory;
        this.current = factory.get();
    }

    @Override
    public synchronized <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, CallOptions options) {
        if (!current.isShutdown() && current.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
            ManagedChannel failed = current;
            current = factory.get();
            failed.shutdown(); // calls that have begun keep their own errors
        }
        return current.newCall(method, options);
    }

    @Override
    public synchronized String authority() {
        return current.authority();
    }

    /** Fails the current calls and all later ones. */
    @Override
    public synchronized void close() {
        current.shutdownNow();
    }
}
